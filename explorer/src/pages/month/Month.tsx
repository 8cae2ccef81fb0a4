import { type PageProps, to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Problem } from "../../components/Problem.tsx";
import { Sentence } from "../../components/Sentence.tsx";
import { useLoaded } from "../../loaded.ts";
import { month as monthText } from "../../time.ts";
import { isPeriod, monthAfter, monthsOf } from "../income/periods.ts";
import { BankComparison } from "./BankComparison.tsx";
import { type Books, loadBooks } from "./load.ts";
import { OpenPayouts } from "./OpenPayouts.tsx";
import { isOpened, PartLines } from "./PartLines.tsx";
import { Parts } from "./Parts.tsx";
import { Standing } from "./Standing.tsx";
import { UnsettledTable } from "./UnsettledTable.tsx";
import { words } from "./words.ts";

/** For an exchange that closes its books: what is open, and what its bank should say. */
export default function Month({ path: [month], query, who }: PageProps) {
  const say = words();
  if (!who) return <Problem problem={{ code: "E_SESSION", title: "", status: 401 }} isWholePage />;
  if (!who.kinds.includes("exchange")) {
    return (
      <>
        <Sentence title={say.title}>{say.forExchanges}</Sentence>
        <p>
          <a href={to("tasks")}>{say.tasks}</a>
        </p>
      </>
    );
  }
  const isMonth = isPeriod(month) && monthsOf(month).length === 1;
  return (
    <BooksOf
      exchange={who.oid}
      month={isMonth ? month : undefined}
      currency={query.get("currency") ?? "CNY"}
      part={query.get("part")}
    />
  );
}

interface Asked {
  readonly exchange: string;
  readonly month: string | undefined;
  readonly currency: string;
  /** Of the bank's account: the one whose lines are shown. */
  readonly part: string | null;
}

function BooksOf(asked: Asked) {
  const books = useLoaded((signal) => loadBooks(asked, signal), [asked.month, asked.currency]);
  return <Answer of={books}>{(value) => <Shown books={value} part={asked.part} />}</Answer>;
}

function Shown({ books, part }: { books: Books; part: string | null }) {
  const say = words();
  const { month, isOver, currency, nowMs } = books;
  const payouts = <OpenPayouts books={books} />;
  return (
    <>
      <Sentence title={say.title} at={String(nowMs)}>
        <Standing books={books} />
      </Sentence>
      <Months month={month} isOver={isOver} currency={currency} />
      <BankComparison books={books} />
      {books.isWhole && <Parts books={books} />}
      {books.isWhole && isOpened(part) && <PartLines key={part} books={books} part={part} />}
      {part === "transit" && payouts}
      <UnsettledTable books={books} />
      {part !== "transit" && payouts}
    </>
  );
}

function Months({ month, isOver, currency }: Pick<Books, "month" | "isOver" | "currency">) {
  const say = words();
  const others = [monthAfter(month, -1), ...(isOver ? [monthAfter(month)] : [])];
  return (
    <nav class="periods" aria-label={say.months}>
      {others.map((other) => (
        <a key={other} href={to("month", other, { currency })}>
          {monthText(other)}
        </a>
      ))}
      <label>
        {say.choose}{" "}
        <input
          type="month"
          value={month}
          onChange={({ currentTarget: { value } }) => {
            if (value) location.hash = to("month", value, { currency });
          }}
        />
      </label>
      <button type="button" onClick={() => print()}>
        {say.print}
      </button>
    </nav>
  );
}
