import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { lazy } from "../../components/lazy.tsx";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { Tabs } from "../../components/Tabs.tsx";
import { UserText } from "../../components/UserText.tsx";
import { listRequests, type SignatureRequest } from "../../draft/requests.ts";
import { words as draftWords } from "../../draft/words.ts";
import { dateColumn, organisationColumn } from "../../ledger/columns.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { listed } from "../../listed.ts";
import { useLoaded } from "../../loaded.ts";
import { RequestStatus } from "./RequestStatus.tsx";
import { words } from "./words.ts";

const Request = lazy(() => import("./Request.tsx"));
const RequestSummary = lazy(() => import("./RequestSummary.tsx"));

const views = ["sign", "waiting", "finished"] as const;
type View = (typeof views)[number];

export default membersOnly(({ who, path: [id], query }) => {
  const view = views.find((name) => name === query.get("view")) ?? "sign";
  return id ? <Request id={id} /> : <Requests key={view} oid={who.oid} view={view} />;
});

function viewOf({ status, waitingFor }: SignatureRequest, oid: string): View {
  if (status !== "open") return "finished";
  return waitingFor.length === 0 || waitingFor.includes(oid) ? "sign" : "waiting";
}

function Requests({ oid, view }: { oid: string; view: View }) {
  const say = words();
  const isOpen = view !== "finished";
  const loaded = useLoaded(
    (signal) => listRequests(oid, signal, isOpen),
    [],
    isOpen ? { everyMs: 5000 } : {},
  );
  const rowsOf = (name: View) => loaded.value?.filter((request) => viewOf(request, oid) === name) ?? [];
  const tabs = views.map((name) => {
    const count = name === "finished" ? 0 : rowsOf(name).length;
    return {
      title: say.views[name] + (count ? ` (${count})` : ""),
      href: to("inbox", { view: name }),
      isCurrent: name === view,
    };
  });
  const empty = (
    <EmptyState title={say.empty[view]} action={<Button href={to("tasks")}>{say.toDo}</Button>} />
  );
  return (
    <>
      <PageHeader title={say.title} actions={<Button href={to("draft")}>{draftWords().openFile}</Button>}>
        {say.about}
      </PageHeader>
      <Tabs label={say.title} tabs={tabs} />
      <Answer of={loaded} isPart>
        {() => (
          <Table
            caption={say.requests}
            columns={columnsOf(view)}
            rows={rowsOf(view)}
            rowKey={({ id }) => id}
            empty={empty}
          />
        )}
      </Answer>
    </>
  );
}

function columnsOf(view: View): Column<SignatureRequest>[] {
  const say = words();
  const progress = ({ status, reason, waitingFor }: SignatureRequest) => {
    if (status === "open")
      return waitingFor.length > 0 ? listed(waitingFor.map((oid) => <Organisation oid={oid} />)) : say.ready;
    return (
      <>
        <RequestStatus of={status} />
        {reason && (
          <p class="quiet">
            <UserText text={reason} />
          </p>
        )}
      </>
    );
  };
  const isFinished = view === "finished";
  return [
    { title: say.request, show: ({ record }) => <RequestSummary record={record} /> },
    organisationColumn(say.requester, ({ requester }) => requester),
    { title: isFinished ? say.result : say.waitingFor, show: progress },
    isFinished
      ? dateColumn(say.updated, ({ updatedMs }) => updatedMs)
      : dateColumn(say.expires, ({ record }) => record.fields.expires_at_ms - 1n),
    {
      title: say.action,
      show: ({ id }) => <Button href={to("inbox", id)}>{view === "sign" ? say.review : say.view}</Button>,
    },
  ];
}
