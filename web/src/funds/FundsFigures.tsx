import { to } from "../address.ts";
import { figure } from "../amount.ts";
import { Figure } from "../components/Figure.tsx";
import { useLoaded } from "../loaded.ts";
import { loadFunds, parts, totalOf } from "./load.ts";
import { words } from "./words.ts";

/** A home page's totals over all exchanges: the available balance, and any other part that is not zero. */
export function FundsFigures({ oid }: { oid: string }) {
  const { value, isCutShort } = useLoaded((signal) => loadFunds(oid, signal), [oid]);
  const funds = (!isCutShort && value?.funds) || undefined;
  const say = words();
  return [...new Set(funds?.length ? funds.map((row) => row.currency) : ["CNY"])].flatMap((currency) =>
    parts
      .filter((part) => part === "avail" || totalOf(funds ?? [], part, currency) !== 0n)
      .map((part) => (
        <Figure
          label={say.parts[part]}
          value={funds ? figure(totalOf(funds, part, currency), currency) : "—"}
          unit={currency}
          href={to("balance")}
        />
      )),
  );
}
