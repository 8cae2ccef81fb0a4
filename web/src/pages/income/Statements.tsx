import type { Shape } from "circula";
import { to } from "../../address.ts";
import { ask } from "../../api.ts";
import { Answer } from "../../components/Answer.tsx";
import { Badge } from "../../components/Badge.tsx";
import { Button } from "../../components/Button.tsx";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { useIsPhone } from "../../components/screen.ts";
import { type Column, Table } from "../../components/Table.tsx";
import { amountColumn } from "../../ledger/columns.tsx";
import type { History } from "../../ledger/history.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { ifFound, ledgerTime } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import { CurrencyPicker } from "../../statements/PeriodPicker.tsx";
import { boundsOf, isMonth, monthAfter, monthOf, periodText } from "../../statements/periods.ts";
import { words } from "../../statements/words.ts";
import { Downloads } from "./Downloads.tsx";
import { incomeSubject, type Payee, payeeIn } from "./load.ts";
import { NoIncome } from "./NoIncome.tsx";

interface Month {
  readonly period: string;
  readonly isOpen: boolean;
  readonly minor: bigint;
}

const pageSize = 12;

/** "#/statements/2026-05" lists the 12 months up to that one. */
export default membersOnly(({ who, path, query }) => {
  const say = words();
  const payee = payeeIn(query, who.oid);
  const last = path.find(isMonth);
  const loaded = useLoaded((signal) => loadMonths(payee, last, signal), [payee.oid, payee.currency]);
  const isPhone = useIsPhone();
  const earlier = loaded.value?.earlier;
  const columns: Column<Month>[] = [
    {
      title: say.month,
      show: ({ period, isOpen }) => (
        <span class="row">
          <a href={to("income", period, payee.query)}>{periodText(period)}</a>
          {isOpen && <Badge tone="pending">{say.inProgress}</Badge>}
        </span>
      ),
      text: ({ period }) => `${period} ${periodText(period)}`,
    },
    amountColumn(say.pages.income, (row) => row.minor, payee.currency),
    {
      title: say.files,
      figures: true,
      isMinor: true,
      show: ({ period }) => <Downloads key={period} of={{ ...payee, period }} />,
    },
  ];
  return (
    <>
      <PageHeader
        title={say.pages.statements}
        context={payee.oid !== who.oid && <Organisation oid={payee.oid} />}
        actions={[
          <CurrencyPicker
            currency={payee.currency}
            href={(currency) => to("statements", { ...payee.query, currency })}
          />,
          last && <Button href={to("statements", payee.query)}>{say.latest}</Button>,
          earlier && <Button href={to("statements", earlier, payee.query)}>{say.earlier}</Button>,
        ]}
      >
        {say.statementsHint} {isPhone ? say.phoneHint : say.filesHint}
      </PageHeader>
      <Answer of={loaded} isPart>
        {({ months }) =>
          months.length > 0 || last ? (
            <Table caption={say.monthly} columns={columns} rows={months} pageSize={pageSize} />
          ) : (
            <NoIncome of={payee} who={who} />
          )
        }
      </Answer>
    </>
  );
});

/** Subtracts running totals, so the cost does not depend on the number of sales. */
async function loadMonths(payee: Payee, last: string | undefined, signal: AbortSignal) {
  const present = monthOf(await ledgerTime(signal));
  const periods = Array.from({ length: pageSize + 1 }, (_, index) => monthAfter(last ?? present, -index));
  const totals = await Promise.all(periods.map((period) => runningTotal(payee, period, signal)));
  const months = periods.slice(0, pageSize).flatMap((period, index): Month[] => {
    const [closing, opening = 0n] = totals.slice(index);
    return closing === undefined ? [] : [{ period, isOpen: period >= present, minor: closing - opening }];
  });
  return { months, earlier: totals[pageSize] === undefined ? undefined : periods[pageSize] };
}

/** At the end of the month; undefined before the first income. */
async function runningTotal(payee: Payee, month: string, signal: AbortSignal): Promise<bigint | undefined> {
  const path = `/v1/history/${incomeSubject(payee)}?to=${boundsOf(month).to}&order=desc&limit=1`;
  const last = (await ifFound(ask<History<Shape<"IncomeBooked">>>(path, { signal })))?.rows[0];
  return last && BigInt(last.fields.total_minor ?? 0);
}
