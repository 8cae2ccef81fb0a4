import { Id } from "../../components/Id.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import type { About } from "./task.ts";
import { words } from "./words.ts";

/** Warns about a pending recovery key or a payout from a frozen account. */
export function TaskWarning({ about }: { about: About }) {
  const warning = warningOf(about);
  return warning ? (
    <p class="mistake" role="alert">
      {warning}
    </p>
  ) : null;
}

function warningOf(about: About) {
  if (about.kind === "recovery") {
    const { exchange, institution } = about.fields;
    return words().recoveryWarning(<Organisation oid={exchange} />, <Organisation oid={institution} />);
  }
  if (about.kind !== "payout" || !about.frozenBy) return undefined;
  const { regulator, reg_order } = about.frozenBy;
  return words().frozenWarning(<Organisation oid={regulator} />, <Id value={reg_order} />);
}
