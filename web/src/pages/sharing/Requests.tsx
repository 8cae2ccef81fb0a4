import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Badge } from "../../components/Badge.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { dayColumn, nameColumn, organisationColumn } from "../../ledger/columns.tsx";
import { relatedTo } from "../../ledger/queries.ts";
import { stepName } from "../../ledger/timeline.ts";
import { useLoaded } from "../../loaded.ts";
import { type RequestFields, type Request as Row, stageOf, stageTones, timeMs } from "../../sharing/stage.ts";
import { words } from "../../sharing/words.ts";

export function RequestStatus({ of }: { of: Row }) {
  const say = words();
  const stage = stageOf(of);
  return (
    <span class="row">
      <Badge tone={stageTones[stage]}>{say.stages[stage]}</Badge>
      {of.overdue && <Badge tone="overdue">{say.overdue}</Badge>}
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
  const loaded = useLoaded((signal) => relatedTo<RequestFields>(of, ["share"], signal), [of]);
  const other = side === "receiver" ? "provider" : "receiver";
  return (
    <Answer of={loaded} isPart>
      {(all) => {
        const due = ({ due_ms }: Row) => Number(due_ms) || undefined;
        const rank = (row: Row) => due(row) ?? Number.MAX_SAFE_INTEGER;
        const rows = all
          .filter(({ fields }) => !side || `org/${fields[side]}` === of)
          .sort((a, b) => rank(a) - rank(b));
        const columns: Column<Row>[] = [
          nameColumn(say.request, "share", ({ id, fields }) => ({ id, name: fields.name ?? id })),
          organisationColumn(say[other], ({ fields }) => fields[other]),
          {
            title: say.status,
            show: (row) => <RequestStatus of={row} />,
            csv: (row) => say.stages[stageOf(row)],
          },
          {
            ...dayColumn<Row>(stepName({ step: "requested" }), ({ fields }) => timeMs(fields.requested_at_s)),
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
