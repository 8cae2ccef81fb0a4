import { ObjectActions } from "../../actions/ObjectActions.tsx";
import { to } from "../../address.ts";
import { share } from "../../amount.ts";
import type { Who } from "../../api_types.ts";
import { Badge } from "../../components/Badge.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { isRegulator } from "../../ledger/access.ts";
import { amountColumn, linkedColumn, textColumn } from "../../ledger/columns.tsx";
import { words as commonWords } from "../../ledger/operation/words.ts";
import { shortDay } from "../../time.ts";
import type { OperationPage, YearRow } from "./load.ts";
import { words } from "./words.ts";

const incomeOf = ({ totals }: YearRow) =>
  totals ? BigInt(totals.fields.settled_minor) - BigInt(totals.fields.refunded_minor) : 0n;
const capOf = ({ totals }: YearRow) => totals?.fields.revenue_cap?.cap_minor;

function usedShare(row: YearRow) {
  const [income, cap] = [Number(incomeOf(row)), Number(capOf(row))];
  const text = cap > 0 && income >= 0 ? share(Math.round((income / cap) * 10_000) * 100) : "—";
  return income > cap ? <Badge tone="warning">{text}</Badge> : text;
}

function filingStatus({ filing, needsReport }: YearRow) {
  if (needsReport) return <Badge tone="pending">{words().notFiled}</Badge>;
  return filing ? shortDay(`${filing.fields.issued_at_s}000`) : "—";
}

/** Each year's income against its revenue cap. */
export function Years({
  page: { operation, years, current },
  who,
}: {
  page: OperationPage;
  who: Who | undefined;
}) {
  const say = words();
  if (!years) return <p class="quiet">{say.incomeIsPrivate}</p>;
  const { id, fields } = operation;
  const cap = amountColumn(say.revenueCap, capOf, fields.currency);
  const columns: Column<YearRow>[] = [
    linkedColumn<YearRow>(
      textColumn(say.year, ({ year }) => String(year)),
      ({ year }) => (year <= current ? to("operation", id, String(year)) : undefined),
    ),
    amountColumn(say.income, incomeOf, fields.currency),
    { ...cap, show: (row) => cap.show(row) || commonWords().notSet },
    { title: say.ofCap, figures: true, show: usedShare },
    { title: say.filed, show: filingStatus },
  ];
  const form = to("new", "operation revenue-cap", {
    "revenue_cap.operation_id": id,
    "revenue_cap.year": String(current),
  });
  return (
    <Table
      caption={say.years}
      columns={columns}
      rows={years}
      actions={
        <ObjectActions
          id={id}
          by={who?.oid}
          main={[isRegulator(who) && { kind: "operation revenue-cap", label: say.setRevenueCap, href: form }]}
        />
      }
    />
  );
}
