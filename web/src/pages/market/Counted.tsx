import { type Column, Table } from "../../components/Table.tsx";
import { codeColumn, countColumn, linkedColumn, organisationColumn } from "../../ledger/columns.tsx";
import { regionName } from "../../ledger/places.ts";
import type { YearView } from "../../market/figures.ts";
import { type Counts, countsOf, yearBefore } from "../../market/figures.ts";
import { type Figure, linesOf } from "../../market/lines_address.ts";
import { roleName } from "./Parts.tsx";
import { percent } from "./roughly.ts";
import { words } from "./words.ts";

interface Compared {
  readonly name: string;
  readonly before: number | undefined;
  readonly now: number;
}

/** What there is now, beside how much of it there was a year before. */
function compared(
  { market, year }: YearView,
  list: (counts: Counts) => readonly (readonly [string, number])[],
): Compared[] {
  const [now, before] = [year, yearBefore(year)].map((each) => countsOf(market, each));
  const earlier = before && new Map(list(before));
  return (now ? list(now) : [])
    .map(([name, number]) => ({ name, now: number, before: earlier && (earlier.get(name) ?? 0) }))
    .sort((a, b) => b.now - a.now);
}

function countColumns(year: string, rows: readonly Compared[], figure: Figure): Column<Compared>[] {
  const column = (title: string, of: "before" | "now") =>
    counted<Compared>(
      title,
      (row) => row[of] ?? 0,
      (row) => linesOf(title, figure, row.name),
    );
  return [
    ...(rows.some(({ before }) => before !== undefined) ? [column(yearBefore(year), "before")] : []),
    column(year, "now"),
  ];
}

/** Zero has no lines to open. */
const counted = <Row,>(title: string, get: (row: Row) => number, lines: (row: Row) => string) =>
  linkedColumn(countColumn(title, get), (row) => (get(row) > 0 ? lines(row) : undefined));

export function Listed(props: YearView) {
  const say = words();
  const rows = compared(props, ({ listed }) => listed.map(({ exchange, products }) => [exchange, products]));
  return (
    <Table
      caption={say.listed}
      columns={[
        organisationColumn<Compared>(say.exchange, ({ name }) => name),
        ...countColumns(props.year, rows, "listed"),
      ]}
      rows={rows}
      empty={say.noneListed}
      file={`market-${props.year}-products`}
    />
  );
}

export function Institutions(props: YearView) {
  const say = words();
  const rows = compared(props, ({ institutions }) => institutions.map(({ kind, count }) => [kind, count]));
  return (
    <Table
      caption={say.organisations}
      columns={[codeColumn(say.kind, "name", roleName), ...countColumns(props.year, rows, "institutions")]}
      rows={rows}
      file={`market-${props.year}-institutions`}
    />
  );
}

/** Where data is certified and nobody uses it. */
export function Provinces({ market, year }: YearView) {
  const say = words();
  const provinces = [...(countsOf(market, year)?.provinces ?? [])].sort((a, b) => b.certified - a.certified);
  type Row = (typeof provinces)[number];
  const column = (name: "certified" | "dormant") =>
    counted<Row>(
      say[name],
      (row) => row[name],
      (row) => linesOf(year, name, row.province),
    );
  return (
    <Table
      caption={say.provinces}
      columns={[
        codeColumn(say.province, "province", (code) => regionName(code) || say.nationwide),
        column("certified"),
        column("dormant"),
        linkedColumn<Row>(
          { title: say.share, figures: true, show: (row) => percent(row.dormant, row.certified) },
          (row) => (row.dormant > 0 ? linesOf(year, "dormant", row.province) : undefined),
        ),
      ]}
      rows={provinces}
      empty={say.noData}
      file={`market-${year}-provinces`}
    />
  );
}
