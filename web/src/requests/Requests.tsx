import { to } from "../address.ts";
import { Button } from "../components/Button.tsx";
import type { Column } from "../components/Table.tsx";
import { LoadedTable } from "../components/Table.tsx";
import { UserNote } from "../components/UserText.tsx";
import { awaitsColleague, isTakenOver } from "../draft/money_requests.ts";
import RequestSummary from "../draft/RequestSummary.tsx";
import { listRequests, type SignatureRequest } from "../draft/requests.ts";
import { dateColumn, organisationColumn } from "../ledger/columns.tsx";
import { loadTasks } from "../ledger/deal/next.ts";
import { Organisations } from "../ledger/NameLinks.tsx";
import { useLoaded } from "../loaded.ts";
import { refresh } from "../tasks/queue.ts";
import type { Task } from "../tasks/task.ts";
import { RequestStatus } from "./RequestStatus.tsx";
import { words } from "./words.ts";

interface Props {
  readonly oid: string;
  readonly tasks: readonly Task[];
  readonly isOpen: boolean;
}

/** The signature requests that await only other organisations or colleagues, or the finished ones. */
export default function Requests({ oid, tasks, isOpen }: Props) {
  const say = words();

  const isShown = (
    request: SignatureRequest,
    all: readonly SignatureRequest[],
    hasTask: ReadonlySet<string>,
  ) => {
    const { status, waitingFor } = request;
    if (status !== "open") return !isOpen;
    if (!isOpen || waitingFor.length === 0) return false;
    if (!waitingFor.includes(oid)) return true;
    return awaitsColleague(request) && hasTask.has(request.id) && !isTakenOver(request, all, oid);
  };
  const load = async (signal: AbortSignal) => {
    const all = await listRequests(oid, signal, isOpen);
    // A request whose work another record has done stays open, but has no task.
    const own =
      isOpen && all.some(awaitsColleague) ? await loadTasks({ for: oid, kind: "approval" }, signal) : [];
    const hasTask = new Set(own.map(({ id }) => id));
    return all.filter((one) => isShown(one, all, hasTask));
  };
  const loaded = useLoaded(load, [], isOpen ? refresh : {});
  const deadline = ({ id, record }: SignatureRequest) => {
    const answered = tasks.filter(({ approval, next }) => approval === id && next.due_ms);
    return (
      Math.min(Number(record.fields.expires_at_ms), ...answered.map(({ next }) => Number(next.due_ms))) - 1
    );
  };
  const columns: Column<SignatureRequest>[] = [
    { title: say.request, show: ({ record }) => <RequestSummary record={record} /> },
    organisationColumn(say.requester, ({ requester }) => requester),
    { title: isOpen ? say.waitingFor : say.result, show: progress },
    isOpen ? dateColumn(say.deadline, deadline) : dateColumn(say.updated, ({ updatedMs }) => updatedMs),
    { title: say.action, show: ({ id }) => <Button href={to("inbox", id)}>{say.view}</Button> },
  ];
  return (
    <LoadedTable
      of={loaded}
      caption={say.requests}
      columns={columns}
      rowKey={({ id }) => id}
      empty={isOpen ? say.noneWaiting : say.noneFinished}
    />
  );
}

function progress({ status, reason, waitingFor }: SignatureRequest) {
  if (status === "open") return <Organisations of={waitingFor} />;
  return (
    <>
      <RequestStatus of={status} />
      <UserNote text={reason} />
    </>
  );
}
