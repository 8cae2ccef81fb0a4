import { loadPayments, type Payment } from "../../clearing/load.ts";
import { Payments, statusAt } from "../../clearing/Payments.tsx";
import { Answer } from "../../components/Answer.tsx";
import { useLoaded } from "../../loaded.ts";
import type { Books } from "./load.ts";

/** The clearing payments that were outstanding at any time in the month, as of its end. */
export default function MonthCycles({ books: { exchange, currency, month, endMs } }: { books: Books }) {
  const loaded = useLoaded((signal) => loadPayments(exchange, [exchange], currency, signal), [currency]);
  const startMs = Date.parse(`${month}-01T00:00:00+08:00`);
  const isInMonth = (payment: Payment) =>
    Number(payment.cycle.fields.cut_at_s) * 1000 < endMs && statusAt(payment, startMs - 1) !== "complete";
  return (
    <Answer of={loaded} isPart>
      {(all) => (
        <Payments
          payments={all.filter(isInMonth)}
          currency={currency}
          atMs={endMs - 1}
          file={`clearing-${month}`}
        />
      )}
    </Answer>
  );
}
