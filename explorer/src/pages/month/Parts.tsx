import { plainAmount } from "circula";
import { to } from "../../address.ts";
import { figure } from "../../amount.ts";
import { Table } from "../../components/Table.tsx";
import type { Proven } from "../../proof/checked.ts";
import { Proof } from "../../proof/Proof.tsx";
import type { Agreement } from "../../proof/use_proof.ts";
import { boundsOf } from "../income/periods.ts";
import type { Books } from "./load.ts";
import { words } from "./words.ts";

function linesOf({ month, exchange, currency }: Books, part: keyof Books["parts"]): string {
  if (part === "fund") return to("account", "fund", exchange, exchange, currency, month);
  return to("month", month, { currency, part });
}

/** What the money at the bank is: whose, and what for. */
export function Parts({ books }: { books: Books }) {
  const say = words();
  const { parts, currency, exchange, month, isOver } = books;
  const rows = (["available", "held", "transit", "suspense", "fund"] as const).map((name) => ({
    what: say.parts[name],
    amountMinor: parts[name],
    lines: linesOf(books, name),
  }));
  const account = `/v1/proofs/account/bank/${exchange}@${exchange}/${currency}`;
  // Without a line yet there is no account, and nothing to prove.
  const agrees = ({ events, fields }: Proven): Agreement => {
    const { balance_minor = 0 } = (isOver ? events.at(-1)?.fields : fields) ?? {};
    return BigInt(String(balance_minor)) === parts.bank ? "same" : "other";
  };
  return (
    <>
      <Table
        caption={say.account}
        columns={[
          { title: say.what, show: ({ what }) => what, csv: ({ what }) => what },
          {
            title: say.amount(currency),
            figures: true,
            show: ({ amountMinor, lines }) =>
              amountMinor > 0n ? (
                <a href={lines}>{figure(amountMinor, currency)}</a>
              ) : (
                figure(amountMinor, currency)
              ),
            csv: ({ amountMinor }) => plainAmount(amountMinor, currency),
          },
        ]}
        rows={rows}
        total={[
          say.total,
          <a key="bank" href={to("account", "bank", exchange, exchange, currency, month)}>
            {figure(parts.bank, currency)}
          </a>,
        ]}
        file={`bank-${month}`}
      />
      {parts.bank > 0n && (
        <Proof
          key={month}
          href={isOver ? `${account}?before=${boundsOf(month).to}` : account}
          agrees={agrees}
        />
      )}
    </>
  );
}
