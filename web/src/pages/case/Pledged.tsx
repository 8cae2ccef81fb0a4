import { type Column, Table } from "../../components/Table.tsx";
import { type PledgedShare, pledgesAt } from "../../ledger/pledged.ts";
import { rightKinds } from "../../ledger/titles.ts";
import { pledgeColumn } from "../../titles/pledge_column.ts";
import { words } from "../../titles/pledge_words.ts";
import { openEvents } from "../../titles/standing.ts";
import { byName } from "./by_name.ts";
import type { CaseRecord } from "./load.ts";

type Row = Pick<PledgedShare, "pledge" | "right" | "ppm" | "holder" | "lender"> & { readonly title: string };

/** The public part of the active pledges on the case's titles, including derived ones. */
export default function Pledged({ of: record }: { of: CaseRecord }) {
  const say = words();
  const rows: Row[] = [
    ...record.titles.flatMap(({ story }) =>
      openEvents(story, "pledged").map(({ id, facts: { rights, ppm = 0, holder = "", lender = "" } }) => ({
        ...{ ppm, holder, lender },
        pledge: id,
        right: rightKinds[rights as keyof typeof rightKinds],
        title: story.id,
      })),
    ),
    ...record.pledges.flatMap(({ title, history }) => pledgesAt(history).map((one) => ({ ...one, title }))),
  ];
  const columns: Column<Row>[] = [
    pledgeColumn((row) => row),
    byName(record).title(say.data, ({ title }) => title),
    byName(record).organisation(say.holder, ({ holder }) => holder),
    byName(record).organisation(say.lender, ({ lender }) => lender),
  ];
  return (
    <Table
      caption={say.openPledges}
      columns={columns}
      rows={rows}
      file={`pledges-${record.id}`}
      empty={say.none}
    />
  );
}
