import type { Shape } from "circula";
import { type PageProps, to } from "../../address.ts";
import { count } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { Columns } from "../../components/Layout.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { SearchField } from "../../components/SearchField.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { useLoaded } from "../../loaded.ts";
import { clock, shortDay } from "../../time.ts";
import { finalSize, loadEvents, numberIn } from "./load.ts";
import { BlockLink, entryColumns } from "./parts.tsx";
import { words } from "./words.ts";

type Event = Shape<"Event">;

const pageSize = 25;

async function load(before: number | undefined, signal: AbortSignal) {
  const size = await finalSize(signal);
  const end = Math.min(before || size, size);
  const first = Math.max(0, end - pageSize);
  return { size, first, end, events: (await loadEvents(first, end, signal)).toReversed() };
}

/** Accepts full-width digits, and the thousands separators with which block numbers are displayed. */
function goToBlock(typed: string) {
  if (typed) location.hash = to("block", typed.normalize("NFKC").replaceAll(/[,\s]/g, ""));
}

export default function Activity({ query }: PageProps) {
  const before = numberIn(query.get("before"));
  const page = useLoaded((signal) => load(before, signal), [before], before ? {} : { everyMs: 10_000 });
  const { size = 0, first = 0, end = 0 } = page.value ?? {};
  const say = words();
  const endingAt = (index: number) =>
    index < size ? to("activity", { before: String(index) }) : to("activity");
  const block: Column<Event> = { title: say.block, show: ({ height }) => <BlockLink height={height} /> };
  const time: Column<Event> = {
    title: say.time,
    show: ({ time_ms }) => `${shortDay(time_ms)} ${clock(time_ms)}`,
  };
  const entries: Column<Event> = {
    title: say.entries,
    figures: true,
    show: (event) => event.kind === "block" && count(event.entries),
  };
  // A filter would search only this page of the log.
  const unfiltered = entryColumns().map(({ title, show }) => ({ title, show }));
  return (
    <>
      <PageHeader
        title={say.pages.activity}
        actions={
          <>
            <SearchField hint={say.goToBlock} button={say.go} onSearch={goToBlock} />
            <div class="row">
              <Button href={endingAt(end + pageSize)} disabled={end === size}>
                {say.newer}
              </Button>
              <Button href={endingAt(first)} disabled={first === 0}>
                {say.older}
              </Button>
            </div>
          </>
        }
      >
        {say.summary}
      </PageHeader>
      <Answer of={page} isPart>
        {({ events }) => (
          <Columns
            side={
              <Table
                caption={say.blocks}
                columns={[block, entries]}
                rows={events.filter(({ kind }) => kind === "block")}
                pageSize={pageSize}
              />
            }
          >
            <Table
              caption={say.records}
              columns={[...unfiltered, { ...block, isMinor: true }, time]}
              rows={events.filter(({ kind }) => kind !== "block")}
              empty={say.noRecords}
              pageSize={pageSize}
            />
          </Columns>
        )}
      </Answer>
    </>
  );
}
