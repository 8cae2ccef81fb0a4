import { plainAmount } from "circula";
import { to } from "../../address.ts";
import { figure } from "../../amount.ts";
import { Id } from "../../components/Id.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { isoDay, shortDay } from "../../time.ts";
import { monthOf } from "../income/periods.ts";
import type { Books, OpenPayout } from "./load.ts";
import { words } from "./words.ts";

/** Ordered by the end of the month, and not paid then: this money was still at the bank. */
export function OpenPayouts({ books }: { books: Books }) {
  const { payouts, exchange, currency, month, parts } = books;
  const say = words();
  const orderedMs = ({ fields }: OpenPayout) => Number(fields.ordered_at_s) * 1000;
  const columns: Column<OpenPayout>[] = [
    {
      title: say.payee,
      show: ({ fields }) => <Organisation oid={fields.payee} />,
      csv: ({ fields }) => fields.payee,
    },
    { title: say.payout, show: ({ id }) => <Id value={id} />, csv: ({ id }) => id },
    {
      title: say.ordered,
      show: (payout) => shortDay(orderedMs(payout)),
      csv: (payout) => isoDay(orderedMs(payout)),
    },
    {
      title: say.state,
      show: ({ fields }) =>
        fields.status === "ordered"
          ? say.waitsForBank
          : say.ended[fields.status === "paid" ? "paid" : "returned"](
              shortDay(Number(fields.ended_at_s) * 1000),
            ),
    },
    {
      title: say.amount(currency),
      figures: true,
      show: (payout) => (
        <a href={to("account", "avail", payout.fields.payee, exchange, currency, monthOf(orderedMs(payout)))}>
          {figure(payout.fields.amount_minor, currency)}
        </a>
      ),
      csv: ({ fields }) => plainAmount(BigInt(fields.amount_minor), currency),
    },
  ];
  return (
    <Table
      caption={say.openPayouts}
      columns={columns}
      rows={payouts}
      total={[say.sum, "", "", "", figure(parts.transit, currency)]}
      file={`payouts-${month}`}
      empty={say.allPaid}
    />
  );
}
