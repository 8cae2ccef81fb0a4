import { count } from "../../amount.ts";
import { type Column, Table } from "../../components/Table.tsx";
import { csvHeadings } from "../../csv/headings.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { regionName } from "../../ledger/places.ts";
import type { YearView } from "./figures.ts";
import { type Counts, countsOf, yearBefore } from "./figures.ts";
import { type Figure, linesOf } from "./lines/address.ts";
import { Opens } from "./lines/Opens.tsx";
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
  const column = (title: string, of: "before" | "now"): Column<Compared> => ({
    title,
    figures: true,
    show: (row) => <Count number={row[of]} lines={linesOf(title, figure, row.name)} />,
    csv: (row) => String(row[of] ?? 0),
  });
  return [
    ...(rows.some(({ before }) => before !== undefined) ? [column(yearBefore(year), "before")] : []),
    column(year, "now"),
  ];
}

function Count({ number = 0, lines }: { number: number | undefined; lines: string }) {
  return <Opens lines={number > 0 ? lines : undefined}>{count(number)}</Opens>;
}

export function Listed(props: YearView) {
  const say = words();
  const rows = compared(props, ({ listed }) => listed.map(({ exchange, products }) => [exchange, products]));
  return (
    <Table
      caption={say.listed}
      columns={[
        { title: say.exchange, show: ({ name }) => <Organisation oid={name} />, csv: ({ name }) => name },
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
      caption={say.institutions}
      columns={[
        {
          title: say.kind,
          show: ({ name }) => roleName(name),
          csv: ({ name }) => name,
        },
        ...countColumns(props.year, rows, "institutions"),
      ]}
      rows={rows}
      headings={csvHeadings().institutions()}
      file={`market-${props.year}-institutions`}
    />
  );
}

/** Where data is certified and nobody uses it. */
export function Provinces({ market, year }: YearView) {
  const say = words();
  const provinces = [...(countsOf(market, year)?.provinces ?? [])].sort((a, b) => b.certified - a.certified);
  return (
    <Table
      caption={say.provinces}
      columns={[
        {
          title: say.province,
          show: ({ province }) => regionName(province) || say.wholeCountry,
          csv: ({ province }) => province,
        },
        {
          title: say.certified,
          figures: true,
          show: ({ province, certified }) => (
            <Count number={certified} lines={linesOf(year, "certified", province)} />
          ),
          csv: ({ certified }) => String(certified),
        },
        {
          title: say.dormant,
          figures: true,
          show: ({ province, dormant }) => (
            <Count number={dormant} lines={linesOf(year, "dormant", province)} />
          ),
          csv: ({ dormant }) => String(dormant),
        },
        {
          title: say.share,
          figures: true,
          show: ({ province, dormant, certified }) => (
            <Opens lines={dormant > 0 ? linesOf(year, "dormant", province) : undefined}>
              {percent(dormant, certified)}
            </Opens>
          ),
        },
      ]}
      rows={provinces}
      empty={say.noData}
      file={`market-${year}-provinces`}
    />
  );
}
