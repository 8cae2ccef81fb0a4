import { type PageProps, to } from "../../address.ts";
import { count } from "../../amount.ts";
import { ask } from "../../api.ts";
import type { RelatedSubject, Status } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { ledgerTime } from "../../ledger/clock.ts";
import { dayColumn, linkedColumn, organisationColumn, textColumn } from "../../ledger/columns.tsx";
import type { OperationFields } from "../../ledger/operation/terms.ts";
import { publicSubjects } from "../../ledger/public_subjects.ts";
import { codeLabel } from "../../ledger/words.ts";
import { useLoaded } from "../../loaded.ts";
import { endMs, Stage, stageOf } from "./Stage.tsx";
import { words } from "./words.ts";

type Row = RelatedSubject<OperationFields>;

async function load(signal: AbortSignal) {
  const [{ rules }, nowMs] = await Promise.all([ask<Status>("/v1/status", { signal }), ledgerTime(signal)]);
  const isSupported = rules?.in_force >= 3;
  const rows = isSupported ? await publicSubjects<OperationFields>("operation/", signal) : [];
  return { isSupported, nowMs, rows: rows.sort((a, b) => endMs(b.fields) - endMs(a.fields)) };
}

export default function Operations({ who }: PageProps) {
  const loaded = useLoaded(load, []);
  const say = words();
  const canAuthorise = loaded.value?.isSupported && who?.kinds.includes("department");
  return (
    <>
      <PageHeader
        title={say.title}
        actions={
          canAuthorise && (
            <Button kind="primary" href={to("new", "operation authorise")}>
              {say.authorise}
            </Button>
          )
        }
      >
        {say.summary}
      </PageHeader>
      <Answer of={loaded} isPart>
        {({ isSupported, rows, nowMs }) => (
          <Table
            caption={say.operations}
            columns={columns(nowMs)}
            rows={rows}
            file="authorised-operations"
            empty={
              <EmptyState title={say.none} action={<Button href={to("catalogue")}>{say.browse}</Button>}>
                {isSupported ? say.howToStart : say.needsUpgrade}
              </EmptyState>
            }
          />
        )}
      </Answer>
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
