import type { ComponentChildren } from "preact";
import { type PageProps, to } from "../../address.ts";
import { money } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Problem } from "../../components/Problem.tsx";
import { Sentence } from "../../components/Sentence.tsx";
import { IncomeTable } from "../../ledger/income/IncomeTable.tsx";
import { sumOf } from "../../ledger/income/lines.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { useLoaded } from "../../loaded.ts";
import { trustThisNode } from "../../proof/check.ts";
import { ProofNote } from "../../proof/Proof.tsx";
import { stateOf } from "../../proof/use_proof.ts";
import { Accounts } from "./Accounts.tsx";
import { type Choice, choiceIn, choiceName, chosenLines, linesOf } from "./choice.tsx";
import { Flows } from "./Flows.tsx";
import { loadIncome, type Statement } from "./load.ts";
import { Months } from "./Months.tsx";
import { Currencies, OtherPeriods } from "./OtherPeriods.tsx";
import { Places } from "./Places.tsx";
import { Products } from "./Products.tsx";
import { isPeriod, periodText } from "./periods.ts";
import { SaveStatement } from "./SaveStatement.tsx";
import { words } from "./words.ts";

/** What an organisation earned in a month, a quarter or a year, from the total to each line. */
export default function Income({ path: [asked], query, who }: PageProps) {
  const oid = query.get("org") ?? who?.oid;
  const currency = query.get("currency") ?? "CNY";
  if (!oid) return <Problem problem={{ code: "E_SESSION", title: "", status: 401 }} isWholePage />;
  const period = isPeriod(asked) ? asked : undefined;
  return (
    <Period
      key={`${oid} ${currency} ${period}`}
      oid={oid}
      isOwn={oid === who?.oid}
      currency={currency}
      period={period}
      choice={choiceIn(query)}
    />
  );
}

interface PeriodProps {
  readonly oid: string;
  readonly isOwn: boolean;
  readonly currency: string;
  readonly period: string | undefined;
  readonly choice: Choice | undefined;
}

function Period({ oid, isOwn, currency, period, choice }: PeriodProps) {
  const statement = useLoaded((signal) => loadIncome(period, { oid, currency, signal }), []);
  const who = isOwn ? words().you : <Organisation oid={oid} />;
  const query = { currency, ...(!isOwn && { org: oid }) };
  return (
    <Answer of={statement}>
      {(value) => (
        <Shown
          statement={value}
          oid={oid}
          who={who}
          currency={currency}
          choice={choice}
          query={query}
          again={statement.again}
        />
      )}
    </Answer>
  );
}

interface ShownProps {
  readonly statement: Statement;
  readonly oid: string;
  readonly who: ComponentChildren;
  readonly currency: string;
  readonly choice: Choice | undefined;
  readonly query: Record<string, string>;
  readonly again: () => void;
}

function Shown({ statement, oid, who, currency, choice, query, again }: ShownProps) {
  const say = words();
  const { period, isOpen, file, checked, isAnswer, lines, nowMs, months, names } = statement;
  const { proven } = checked;
  const trust = () => void trustThisNode().then(again);
  const note = <ProofNote proof={stateOf(file, checked, isAnswer)} trust={trust} />;
  if (!proven || !isAnswer) {
    return (
      <>
        <Sentence title={say.title}>{say.noProof}</Sentence>
        {note}
      </>
    );
  }
  if (proven.version === "0") {
    return (
      <>
        <Sentence title={say.title} at={proven.timeMs}>
          {say.never(who, currency)}
        </Sentence>
        <p>{say.howItComes}</p>
        {note}
        <Currencies query={query} />
      </>
    );
  }
  const { amountMinor = 0n } = proven.income ?? {};
  const balances = proven.income && { ...proven.income, nowMs };
  const sentence = isOpen ? say.soFar : say.earned;
  const address = (chosen: Choice) => linesOf(period, chosen, query);
  const { org } = query;
  const saleAt = (sale: string) => to("sale", sale, ...(org ? [{ org }] : []));
  const table = { currency, names, file: `income-${period}`, saleAt };
  if (choice) {
    const chosen = chosenLines(lines, choice);
    const sumMinor = sumOf(chosen);
    return (
      <>
        <Sentence title={say.title} at={proven.timeMs}>
          {(sumMinor < 0n ? say.paidPart : say.earnedPart)(
            who,
            money(sumMinor < 0n ? -sumMinor : sumMinor, currency),
            periodText(period),
            choiceName(choice, names),
          )}
        </Sentence>
        {note}
        <nav class="periods">
          <a href={to("income", period, query)}>{say.whole(periodText(period))}</a>
        </nav>
        <IncomeTable {...table} lines={chosen} />
      </>
    );
  }
  return (
    <>
      <Sentence title={say.title} at={proven.timeMs}>
        {lines.length === 0
          ? say.nothing(who, periodText(period))
          : sentence(who, money(amountMinor, currency), periodText(period))}
      </Sentence>
      <Places lines={lines} currency={currency} address={address} />
      {note}
      <SaveStatement proof={file} proven={proven} period={period} />
      <OtherPeriods period={period} isOpen={isOpen} query={query} />
      {months.length > 0 && <Months months={months} currency={currency} query={query} />}
      {lines.length > 0 && (
        <>
          <Flows lines={lines} currency={currency} names={names} />
          <Products lines={lines} currency={currency} names={names} address={address} />
        </>
      )}
      <Accounts oid={oid} currency={currency} period={period} isOpen={isOpen} />
      {lines.length > 0 && <IncomeTable {...table} lines={lines} balances={balances} />}
    </>
  );
}
