import { type PageProps, to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Badge } from "../../components/Badge.tsx";
import { Banner } from "../../components/Banner.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { lazy } from "../../components/lazy.tsx";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Table } from "../../components/Table.tsx";
import { useHasPortal } from "../../documents/with_portal.tsx";
import { words as documentWords } from "../../documents/words.ts";
import { useLoaded } from "../../loaded.ts";
import { words } from "../../messages/thread_list_words.ts";
import { useThreadLists } from "../../messages/unread.ts";
import { isPortalDown } from "../../portal/client.ts";
import type { ThreadList } from "../../portal/types.ts";
import { moment } from "../../time.ts";
import { ThreadPage } from "./ThreadPage.tsx";
import { Counterpart, kindOf, Subject } from "./Topic.tsx";

const Visitor = lazy(() => import("./Visitor.tsx"));

/** "#/messages" lists the reader's threads, and "#/messages/ID" opens one. */
export default function Messages(props: PageProps) {
  return props.path[0] === "visitor" ? <Visitor {...props} /> : <Threads {...props} />;
}

const Threads = membersOnly(({ path: [id], query, who }) => {
  if (useHasPortal() === false) return <PageHeader title={words().messages}>{words().noPortal}</PageHeader>;
  return id ? (
    <ThreadPage key={id} id={id} request={query.get("request")} reader={who.oid} />
  ) : (
    <List reader={who.oid} />
  );
});

function List({ reader }: { reader: string }) {
  const say = words();
  const lists = useThreadLists(reader);
  const isDown = useLoaded(isPortalDown, [lists.value?.length]).value;
  const table = (all: readonly ThreadList[]) => (
    <Table<ThreadList["threads"][number]>
      caption={say.threads}
      rows={all.flatMap(({ threads }) => threads)}
      rowKey={({ id }) => id}
      columns={[
        {
          title: say.thread,
          show: ({ id, unread }) => (
            <span class="row">
              <a href={to("messages", id)}>{say.kinds[kindOf(id)]}</a>
              {unread > 0 && <Badge tone="pending">{say.unread(unread)}</Badge>}
            </span>
          ),
        },
        { title: say.data, show: ({ id }) => <Subject id={id} href={to("messages", id)} /> },
        { title: say.with, show: ({ id }) => <Counterpart id={id} reader={reader} /> },
        { title: say.last, show: ({ last_ms }) => moment(last_ms) },
      ]}
      empty={<EmptyState title={say.none}>{say.noneHint}</EmptyState>}
    />
  );
  return (
    <>
      <PageHeader title={words().messages} />
      {isDown && <Banner tone="down" title={documentWords().portalDown} />}
      <Answer of={lists} isPart>
        {(all) => all.length > 0 && table(all)}
      </Answer>
    </>
  );
}
