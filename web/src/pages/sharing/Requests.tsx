import { to } from "../../address.ts";
import type { RelatedSubject } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Badge } from "../../components/Badge.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { dayColumn, nameColumn, organisationColumn } from "../../ledger/columns.tsx";
import { ledgerTime, relatedTo } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import { dueMs, type RequestFields, stageOf, stageTones, timeMs } from "../../sharing/stage.ts";
import { words } from "../../sharing/words.ts";

type Row = RelatedSubject<RequestFields>;

export function RequestStatus({ of, nowMs }: { of: RequestFields; nowMs: number }) {
  const say = words();
  const stage = stageOf(of, nowMs);
  return (
    <span class="row">
      <Badge tone={stageTones[stage]}>{say.stages[stage]}</Badge>
      {(dueMs(of, nowMs) ?? Infinity) <= nowMs && <Badge tone="overdue">{say.overdue}</Badge>}
    </span>
  );
}

interface Props {
  /** The key of a department or an entry. */
  readonly of: string;
  /** The department's part in the requests. */
  readonly side?: "provider" | "receiver";
}

/** The requests that the reader may see, the earliest deadline first. */
export function Requests({ of, side }: Props) {
  const say = words();
  const loaded = useLoaded(
    (signal) => Promise.all([relatedTo<RequestFields>(of, ["share"], signal), ledgerTime(signal)]),
    [of],
  );
  const other = side === "receiver" ? "provider" : "receiver";
  return (
    <Answer of={loaded} isPart>
      {([all, nowMs]) => {
        const due = ({ fields }: Row) => dueMs(fields, nowMs);
        const rank = (row: Row) => due(row) ?? Number.MAX_SAFE_INTEGER;
        const rows = all
          .filter(({ fields }) => !side || `org/${fields[side]}` === of)
          .sort((a, b) => rank(a) - rank(b));
        const columns: Column<Row>[] = [
          nameColumn(say.request, "share", ({ id, fields }) => ({ id, name: fields.name ?? id })),
          organisationColumn(say[other], ({ fields }) => fields[other]),
          {
            title: say.status,
            show: ({ fields }) => <RequestStatus of={fields} nowMs={nowMs} />,
            csv: ({ fields }) => say.stages[stageOf(fields, nowMs)],
          },
          {
            ...dayColumn<Row>(say.events.requested, ({ fields }) => timeMs(fields.requested_at_s)),
            isMinor: true,
          },
          dayColumn(say.due, (row) => due(row) && rank(row) - 1),
        ];
        const browse = <Button href={to("catalogue", { tab: "entries" })}>{say.browse}</Button>;
        return (
          (side || rows.length > 0) && (
            <Table
              caption={side ? say.tabs[side === "provider" ? "received" : "sent"] : say.requests}
              columns={columns}
              rows={rows}
              file="sharing-requests"
              empty={<EmptyState title={say.noRequests} action={browse} />}
            />
          )
        );
      }}
    </Answer>
  );
}
