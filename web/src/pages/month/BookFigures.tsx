import { count, figure, money } from "../../amount.ts";
import { Figure } from "../../components/Figure.tsx";
import { words } from "../../month_end/words.ts";
import { day } from "../../time.ts";
import { type Books, monthAddress } from "./load.ts";

/** The position at the month's end. Counts are omitted if a list was truncated. */
export function BookFigures({ books }: { books: Books }) {
  const say = words();
  const { currency, parts, unsettled, payouts, isWhole } = books;
  const address = (tab: string) => monthAddress(books, { tab });
  const open = (label: string, items: number, minor: bigint) => (
    <Figure label={label} value={isWhole ? count(items) : "—"} href={address("open")}>
      {isWhole ? money(minor, currency) : say.tooMany}
    </Figure>
  );
  const unsettledMinor = unsettled.reduce((sum, { milestone }) => sum + BigInt(milestone.amount_minor), 0n);
  return (
    <>
      <Figure
        label={say.expected}
        value={figure(parts.bank, currency)}
        unit={currency}
        href={address("funds")}
      >
        {day(books.endMs - 1)}
      </Figure>
      {!books.isBank && open(say.unsettled, unsettled.length, unsettledMinor)}
      {open(say.openPayouts, payouts.length, parts.transit)}
    </>
  );
}
