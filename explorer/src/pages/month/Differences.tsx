import { plainAmount } from "circula";
import type { JSX } from "preact";
import { to } from "../../address.ts";
import { count, figure, money } from "../../amount.ts";
import { type Column, Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { shortDay } from "../../time.ts";
import { type Comparison, type Difference, dayOfDifference } from "./bank/comparison.ts";
import { type Day, isoDate, msPerDay } from "./bank/days.ts";
import { type Statement, sumOf } from "./bank/statement.ts";
import { words } from "./bank/words.ts";
import type { Books } from "./load.ts";

interface Props {
  readonly statement: Statement;
  readonly comparison: Comparison;
  readonly books: Books;
}

const examplesMax = 10;
const dayText = (day: Day): string => shortDay(day * msPerDay);

/** The result of comparing a bank statement with the ledger. */
export function Differences(props: Props): JSX.Element {
  const say = words();
  const { statement, comparison, books } = props;
  const { agree, differences, openingDiffers } = comparison;
  const differ = differences.length + statement.gaps.length + (openingDiffers ? 1 : 0);
  return (
    <>
      <p role="status">{say.lines(count(agree), count(differ))}</p>
      <ul>
        {remarks(props).map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
      {differences.length > 0 && (
        <Table
          caption={say.difference}
          columns={columnsFor(books)}
          rows={differences}
          file={`differences-${isoDate(comparison.period.last).slice(0, 7)}`}
        />
      )}
    </>
  );
}

function remarks({ statement: { gaps, skipped, lines }, comparison, books }: Props): string[] {
  const say = words();
  const { period, bank, ledger, timing, linesOutside } = comparison;
  const amount = (minor: bigint): string => money(minor, books.currency);
  const texts = [say.period(dayText(period.first), dayText(period.last))];
  if (!bank) texts.push(say.noBalances);
  else if (comparison.openingDiffers)
    texts.push(say.openingDiffers(amount(bank.openingMinor), amount(ledger.openingMinor)));
  else texts.push(say.openingAgrees(amount(bank.openingMinor)));
  for (const { row, statedMinor, computedMinor } of gaps.slice(0, examplesMax))
    texts.push(say.gap(String(row), amount(statedMinor), amount(computedMinor)));
  if (gaps.length > examplesMax) texts.push(say.moreGaps(count(gaps.length - examplesMax)));
  if (timing.length > 0) texts.push(say.timing(count(timing.length), amount(sumOf(timing))));
  if (linesOutside > 0) texts.push(say.linesOutside(count(linesOutside)));
  if (lines.length > 0 && lines.every(({ references }) => references.length === 0))
    texts.push(say.noReferences);
  for (const [reason, rows] of skipped)
    texts.push(
      say.skipped(
        say.reasons[reason],
        rows.slice(0, examplesMax).join(", ") + (rows.length > examplesMax ? ", …" : ""),
      ),
    );
  return texts;
}

function columnsFor({ exchange, currency }: Books): Column<Difference>[] {
  const say = words();
  const postingsOf = (day: Day): string =>
    to("account", "bank", exchange, exchange, currency, isoDate(day).slice(0, 7));
  const amount = (side: "line" | "movement", title: string): Column<Difference> => ({
    title,
    figures: true,
    show: ({ [side]: one }) => {
      const text = one && figure(one.amountMinor, currency);
      return one && "posted" in one ? <a href={postingsOf(one.posted)}>{text}</a> : text;
    },
    csv: (row) => (row[side] ? plainAmount(row[side].amountMinor, currency) : ""),
  });
  return [
    {
      title: say.difference,
      show: ({ kind }) => say.differences[kind],
      csv: ({ kind }) => say.differences[kind],
    },
    {
      title: say.day,
      show: (row) => dayText(dayOfDifference(row)),
      csv: (row) => isoDate(dayOfDifference(row)),
    },
    {
      title: say.roles.reference,
      show: ({ line, movement }) => {
        const [reference] = line?.references ?? [];
        return reference ? <UserText text={reference} most={60} /> : movement?.id.slice(0, 9);
      },
      csv: ({ line, movement }) => line?.references[0] ?? movement?.id ?? "",
    },
    amount("line", say.atBank(currency)),
    amount("movement", say.inLedger(currency)),
  ];
}
