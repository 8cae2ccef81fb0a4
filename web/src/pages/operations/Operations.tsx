import { hasOperations } from "circula/internal";
import { ObjectActions } from "../../actions/ObjectActions.tsx";
import { type PageProps, to } from "../../address.ts";
import { count } from "../../amount.ts";
import type { RelatedSubject } from "../../api_types.ts";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import type { Column } from "../../components/Table.tsx";
import { LoadedTable } from "../../components/Table.tsx";
import { dayColumn, linkedColumn, organisationColumn, textColumn } from "../../ledger/columns.tsx";
import type { OperationFields } from "../../ledger/operation/terms.ts";
import { ledgerTime, publicSubjects, rulesInForce } from "../../ledger/queries.ts";
import { codeLabel } from "../../ledger/words.ts";
import { useLoaded } from "../../loaded.ts";
import { endMs, Stage, stageOf } from "./Stage.tsx";
import { words } from "./words.ts";

type Row = RelatedSubject<OperationFields>;

async function load(signal: AbortSignal) {
  const [rules, nowMs] = await Promise.all([rulesInForce(signal), ledgerTime(signal)]);
  const isSupported = hasOperations(rules);
  const rows = isSupported ? await publicSubjects<OperationFields>("operation/", signal) : [];
  return { isSupported, nowMs, rows: rows.sort((a, b) => endMs(b.fields) - endMs(a.fields)) };
}

export default function Operations({ who }: PageProps) {
  const loaded = useLoaded(load, []);
  const say = words();
  const { isSupported, rows, nowMs = 0 } = loaded.value ?? {};
  const browse = <Button href={to("catalogue")}>{say.browse}</Button>;
  const empty = (
    <EmptyState title={say.none} action={browse}>
      {isSupported ? say.howToStart : say.needsUpgrade}
    </EmptyState>
  );
  const isDepartment = who?.kinds.includes("department");
  return (
    <>
      <PageHeader
        title={say.pages.operations}
        actions={
          <ObjectActions
            by={who?.oid}
            main={[isDepartment && { kind: "operation authorise", label: say.authorise, style: "primary" }]}
          />
        }
      >
        {say.summary}
      </PageHeader>
      <LoadedTable
        of={{ ...loaded, value: rows }}
        caption={say.operations}
        columns={columns(nowMs)}
        file="authorised-operations"
        empty={empty}
      />
    </>
  );
}

function columns(nowMs: number): Column<Row>[] {
  const say = words();
  // The ledger limits a purpose's code to lower-case ASCII.
  const purposes = ({ fields }: Row) =>
    fields.purposes.map((code) => codeLabel("purposes", code) ?? code).join(" · ");
  return [
    linkedColumn(textColumn(say.operation, purposes), ({ id }) => to("operation", id)),
    organisationColumn(say.department, ({ fields }) => fields.department),
    organisationColumn(say.operator, ({ fields }) => fields.operator),
    { ...textColumn<Row>(say.products, ({ fields }) => count(fields.products.length)), figures: true },
    dayColumn(say.lastDay, ({ fields }) => endMs(fields)),
    {
      title: say.status,
      show: ({ fields }) => <Stage of={fields} nowMs={nowMs} />,
      csv: ({ fields }) => say[stageOf(fields, nowMs)],
    },
  ];
}
