import { to } from "../../address.ts";
import type { Who } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { lazy } from "../../components/lazy.tsx";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Table } from "../../components/Table.tsx";
import { publicLink } from "../../connection.ts";
import type { Application } from "../../joining/application.ts";
import { applicantOf, loadQueue } from "../../joining/application_queue.ts";
import { words as joinWords } from "../../joining/words.ts";
import { nameColumn } from "../../ledger/columns.tsx";
import { useLoaded } from "../../loaded.ts";
import { moment } from "../../time.ts";
import { words } from "./words.ts";

const Review = lazy(() => import("./Review.tsx"));

export default membersOnly(({ who, path: [id] }) =>
  id ? <Review id={id} oid={who.oid} /> : <Queue who={who} />,
);

function Queue({ who }: { who: Who }) {
  const say = words();
  const { kinds, oid: code, sent } = joinWords();
  const isExchange = who.kinds.includes("exchange");
  const queue = useLoaded((signal) => loadQueue(who.oid, signal), [], { everyMs: 30_000 });
  const form = isExchange ? "org register" : "key add";
  return (
    <>
      <PageHeader title={say.pages.applications}>
        {queue.value?.portal && [
          say.invite,
          " ",
          <code>{publicLink(isExchange ? to("join", who.oid) : to("join", { for: "key" }))}</code>,
        ]}
      </PageHeader>
      <Answer of={queue} isPart>
        {({ portal, applications }) =>
          portal ? (
            <Table<Application>
              caption={say.queue}
              rows={applications}
              empty={say.empty}
              columns={[
                nameColumn(say.applicant, "applications", (one) => ({ id: one.id, name: applicantOf(one) })),
                { title: say.type, csv: ({ kind }) => kinds[kind], show: ({ kind }) => kinds[kind] },
                { title: code, csv: ({ oid }) => oid, show: ({ oid }) => oid },
                { title: sent, show: ({ created_ms }) => moment(created_ms) },
              ]}
            />
          ) : (
            <Banner
              tone="info"
              title={say.noPortal}
              actions={<Button href={to("new", form)}>{say.openForm}</Button>}
            >
              {say.noPortalWhy}
            </Banner>
          )
        }
      </Answer>
    </>
  );
}
