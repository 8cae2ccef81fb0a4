import type { History } from "../../ledger/history.ts";
import { valueProof } from "../../proof/same.ts";
import type { Checkable } from "../../proof/use_proofs.ts";
import type { Register } from "./register.ts";

export function historiesOf({
  registration,
  rights,
  certificate,
  title,
  pledges,
  lists,
}: Register): History[] {
  const all = [registration, ...rights.map(({ history }) => history), certificate, title, pledges, ...lists];
  return all.filter((history) => history !== undefined);
}

/** The proofs of the section on personal data. */
export function protectionProofs({ protection }: Register): Checkable[] {
  return protection ? [protection.state, ...protection.bases].map(valueProof) : [];
}
