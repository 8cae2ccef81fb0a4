import type { Shape } from "circula";
import { type PageProps, to } from "../../address.ts";
import { count } from "../../amount.ts";
import { ask } from "../../api.ts";
import { Answer } from "../../components/Answer.tsx";
import { Badge } from "../../components/Badge.tsx";
import { Button } from "../../components/Button.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Id } from "../../components/Id.tsx";
import { Columns, Disclosure, Section } from "../../components/Layout.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Table } from "../../components/Table.tsx";
import { ifFound } from "../../ledger/queries.ts";
import { wordFor } from "../../ledger/words.ts";
import { useLoaded } from "../../loaded.ts";
import { moment } from "../../time.ts";
import { Inclusion } from "./Inclusion.tsx";
import { closingEntry, finalSize, loadEvents, numberIn, useRefreshWhile } from "./load.ts";
import { ActivityLink, entryColumns, NotFound } from "./parts.tsx";
import { words } from "./words.ts";

const maxEntries = 1000;
const provenFields = ["height", "time_ms", "entries", "proposer", "term", "state_root"] as const;

async function load(height: string, skipped: number, signal: AbortSignal) {
  const name = height === "latest" ? height : numberIn(height);
  const block = name !== undefined && (await ifFound(ask<Shape<"Block">>(`/v1/blocks/${name}`, { signal })));
  if (!block) return null;
  const first = Number(block.first) + skipped;
  const [size, entry, events] = await Promise.all([
    finalSize(signal),
    block.final ? closingEntry(block, signal) : undefined,
    block.final ? loadEvents(first, Math.min(first + maxEntries, Number(block.size) - 1), signal) : [],
  ]);
  return { block, entry, events, isLast: Number(block.size) >= size };
}

export default function Block({ path: [name = "latest"], query }: PageProps) {
  const skipped = numberIn(query.get("skip")) ?? 0;
  const page = useLoaded((signal) => load(name, skipped, signal), [name, skipped]);
  useRefreshWhile(page.value?.block.final === false, page);
  const say = words();
  return (
    <Answer of={page}>
      {(found) => {
        if (!found) return <NotFound title={say.noBlock} />;
        const { block, entry, events, isLast } = found;
        const height = Number(block.height);
        const end = skipped + events.length;
        const isPartial = block.final && events.length < Number(block.entries);
        const part = (skip: number) => to("block", block.height, { skip: String(Math.max(0, skip)) });
        const isConsistent =
          entry?.block_hash === block.hash &&
          provenFields.every((field) => String(block[field] ?? 0) === String(entry[field]));
        return (
          <>
            <PageHeader
              title={say.blockNumber(count(height))}
              context={<ActivityLink />}
              status={
                <Badge tone={block.final ? "valid" : "pending"}>
                  {block.final ? say.final : say.notFinal}
                </Badge>
              }
              proof={
                entry && <Inclusion entries={[entry]} isConsistent={isConsistent} covers={say.blockCovers} />
              }
              actions={
                <>
                  <Button href={to("block", String(height - 1))} disabled={height === 0}>
                    {say.previous}
                  </Button>
                  <Button href={to("block", String(height + 1))} disabled={isLast}>
                    {say.next}
                  </Button>
                </>
              }
            />
            <Columns side={<Overview block={block} rules={entry?.rules} />}>
              <Table
                caption={
                  isPartial ? say.range(count(skipped + 1), count(end), count(block.entries)) : say.records
                }
                columns={entryColumns()}
                rows={events}
                empty={block.final ? say.noRecords : say.notFinalWhy}
                actions={
                  isPartial && (
                    <>
                      <Button href={part(skipped - maxEntries)} disabled={skipped === 0}>
                        {say.older}
                      </Button>
                      <Button href={part(end)} disabled={end >= Number(block.entries)}>
                        {say.newer}
                      </Button>
                    </>
                  )
                }
              />
            </Columns>
          </>
        );
      }}
    </Answer>
  );
}

function Overview({ block, rules }: { block: Shape<"Block">; rules: number | undefined }) {
  const say = words();
  return (
    <Section title={say.overview}>
      <Facts
        rows={[
          [say.time, moment(block.time_ms)],
          [say.type, wordFor(say.kinds, block.kind)],
          [say.entries, count(block.entries)],
          [
            say.proposer,
            Boolean(block.proposer) && <a href={to("nodes")}>{say.node(String(block.proposer))}</a>,
          ],
          [say.rules, rules],
        ]}
      />
      <Disclosure title={say.details}>
        <Facts
          rows={[
            [say.blockHash, <Id value={block.hash} />],
            [say.parent, block.parent && <Id value={block.parent} />],
            [say.stateRoot, <Id value={block.state_root} />],
            [say.logRoot, <Id value={block.log_root} />],
            [say.term, block.term],
          ]}
        />
      </Disclosure>
    </Section>
  );
}
