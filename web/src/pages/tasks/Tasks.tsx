import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { lazy } from "../../components/lazy.tsx";
import { type MemberPageProps, membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Tabs } from "../../components/Tabs.tsx";
import { isSite } from "../../connection.ts";
import { FirstSteps } from "../../joining/FirstSteps.tsx";
import { useLoaded } from "../../loaded.ts";
import { homeOf } from "../../navigation.ts";
import { QueueBanners } from "../../tasks/QueueBanners.tsx";
import { loadQueue } from "../../tasks/queue.ts";
import { RecoveryWarnings } from "../../tasks/RecoveryWarnings.tsx";
import { useToDo } from "../../tasks/to_do.tsx";
import { words } from "../../tasks/words.ts";
import { InNotice } from "./InNotice.tsx";
import { TaskList } from "./TaskList.tsx";

const OpenTasks = lazy(() => import("./form/OpenTasks.tsx"));
const Invoices = lazy(() => import("./form/Invoices.tsx"));
const Awaited = lazy(() => import("./Awaited.tsx"));
const ListingChanges = lazy(() => import("../../requests/ListingChanges.tsx"));
const Request = lazy(() => import("../../requests/Request.tsx"));
const Requests = lazy(() => import("../../requests/Requests.tsx"));

const views = ["own", "waiting", "finished"] as const;

/** "#/tasks" and "#/inbox" are the queue. Longer paths open a signature request, a task or a batch. */
export default membersOnly((props) => {
  const [id] = props.path;
  if (!id) return <Queue {...props} />;
  return props.page === "inbox" ? <Request key={id} id={id} /> : <Form {...props} />;
});

/** Loads once, because a refresh would remove the result of a form as soon as its task is complete. */
function Form(props: MemberPageProps) {
  const queue = useLoaded((signal) => loadQueue(props.who.oid, signal), []);
  const [name] = props.path;
  const View = name === "listing_changes" ? ListingChanges : name === "invoices" ? Invoices : OpenTasks;
  return <Answer of={queue}>{(value) => <View {...props} queue={value} />}</Answer>;
}

function Queue({ who, query }: MemberPageProps) {
  const say = words();
  const view = views.find((name) => name === query.get("view")) ?? "own";
  const address = (view: string) => to("tasks", ...(view === "own" ? [] : [{ view }]));
  return (
    <Answer of={useToDo(who)}>
      {(queue) => (
        <>
          <PageHeader
            title={say.pages.tasks}
            actions={!isSite && <Button href={to("draft")}>{say.openDraftFile}</Button>}
          />
          <RecoveryWarnings tasks={queue.tasks} hasLink />
          <QueueBanners queue={queue} who={who} />
          <Tabs label={say.pages.tasks} of={views} current={view} titles={say.views} href={address} />
          {view === "own" ? (
            <>
              {homeOf(who) === "tasks" && <FirstSteps who={who} />}
              <TaskList queue={queue} reader={who.oid} filter={query.get("action") ?? ""} />
              {who.kinds.includes("registrar") && <InNotice registrar={who.oid} nowMs={queue.nowMs} />}
            </>
          ) : (
            <>
              {view === "waiting" && <Awaited oid={who.oid} queue={queue} />}
              <Requests key={view} oid={who.oid} tasks={queue.tasks} isOpen={view === "waiting"} />
            </>
          )}
        </>
      )}
    </Answer>
  );
}
