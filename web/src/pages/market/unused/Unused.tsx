// The market's tab on data that has never been used. `?province=` narrows the holders, and `?holder=` lists the data.

import type { Shape } from "circula";
import { to, useAddress } from "../../../address.ts";
import { count, share } from "../../../amount.ts";
import type { Found, SearchAnswer } from "../../../api_types.ts";
import { Answer } from "../../../components/Answer.tsx";
import { Button } from "../../../components/Button.tsx";
import { EmptyState } from "../../../components/EmptyState.tsx";
import { type Column, LoadedTable, Table } from "../../../components/Table.tsx";
import { allRows } from "../../../ledger/all_pages.ts";
import { countColumn, linkedColumn, nameColumn, textColumn } from "../../../ledger/columns.tsx";
import { Organisation } from "../../../ledger/NameLinks.tsx";
import { regionName } from "../../../ledger/places.ts";
import { useLoaded } from "../../../loaded.ts";
import { words } from "./words.ts";

type Group = Shape<"Unused">["groups"][number];
type Counts = Pick<Group, "province" | "total" | "unused">;
type Link = (query?: Record<string, string>) => string;

const provinceName = ({ province }: Counts) => regionName(province) || words().nationwide;
const unusedShare = ({ unused, total }: Counts) => share(Math.round((unused / total) * 1000) * 1000);
const ranked = <Row extends Counts>(rows: readonly Row[]) =>
  rows.filter(({ unused }) => unused > 0).sort((a, b) => b.unused - a.unused);
const summed = (province: string, groups: readonly Counts[]): Counts => ({
  province,
  total: groups.reduce((sum, { total }) => sum + total, 0),
  unused: groups.reduce((sum, { unused }) => sum + unused, 0),
});

export function Unused({ year }: { year: string }) {
  const { query } = useAddress();
  const link: Link = (more) => to("market", year, { tab: "unused", ...more });
  return (
    <>
      {query.has("holder") ? (
        <Items query={query} link={link} />
      ) : (
        <Totals province={query.get("province")} link={link} />
      )}
      <p class="quiet">{words().meaning}</p>
    </>
  );
}

function countColumns<Row extends Counts>(href: (row: Row) => string): Column<Row>[] {
  const say = words();

  return [
    linkedColumn(
      countColumn<Row>(say.unused, (row) => row.unused),
      (row) => (row.unused > 0 ? href(row) : undefined),
    ),
    countColumn(say.all, (row) => row.total),
    { ...textColumn<Row>(say.share, unusedShare), figures: true, isMinor: true },
  ];
}

function Totals({ province, link }: { province: string | null; link: Link }) {
  const say = words();
  const loaded = useLoaded(
    (signal) => allRows("/v1/unused?limit=1000", ({ groups }: Shape<"Unused">) => groups, signal),
    [],
  );
  const columns: Column<Group>[] = [
    nameColumn(say.holder, "organisation", ({ holder, name }) => ({ id: holder, name })),
    textColumn(say.region, provinceName),
    textColumn(say.type, ({ kind }) => say.kinds[kind]),
    ...countColumns<Group>((row) => link({ holder: row.holder, kind: row.kind, province: row.province })),
  ];
  return (
    <Answer of={loaded} isPart>
      {(groups) => (
        <>
          {province === null && groups.length > 0 && <Regions groups={groups} link={link} />}
          <Table
            caption={say.byHolder}
            columns={columns}
            rows={ranked(groups.filter((group) => province === null || group.province === province))}
            file="unused-holders"
            actions={province !== null && <Button href={link()}>{say.allRegions}</Button>}
            empty={
              <EmptyState title={say.none} action={<Button href={to("catalogue")}>{say.browse}</Button>} />
            }
          />
        </>
      )}
    </Answer>
  );
}

function Regions({ groups, link }: { groups: readonly Group[]; link: Link }) {
  const say = words();
  const rows = [...new Set(groups.map(({ province }) => province))].map((code) =>
    summed(
      code,
      groups.filter(({ province }) => province === code),
    ),
  );
  const all = summed("", rows);
  return (
    <Table
      caption={say.byRegion}
      columns={[textColumn(say.region, provinceName), ...countColumns(({ province }) => link({ province }))]}
      rows={rows.sort((a, b) => b.unused - a.unused)}
      total={[say.total, count(all.unused), count(all.total), unusedShare(all)]}
      pageSize={8}
      file="unused-regions"
    />
  );
}

function Items({ query, link }: { query: URLSearchParams; link: Link }) {
  const say = words();
  const [holder = "", kind = "", province = ""] = ["holder", "kind", "province"].map(
    (name) => query.get(name) ?? "",
  );
  const path = `/v1/unused/items?${new URLSearchParams({ holder, kind, province, limit: "1000" })}`;
  const loaded = useLoaded((signal) => allRows(path, ({ found }: SearchAnswer) => found, signal), [path]);
  return (
    <LoadedTable
      of={loaded}
      caption={[say.unused, " · ", <Organisation oid={holder} />]}
      columns={[
        nameColumn<Found>(say.name, kind === "asset" ? "title" : "entry", ({ id, title = id }) => ({
          id,
          name: title,
        })),
      ]}
      file="unused-items"
      empty={say.none}
      actions={<Button href={link({ province })}>{say.back}</Button>}
    />
  );
}
