// The market's tabs on standards and Chief Data Officers. `?figure=` and `?of=` open the items behind a figure.

import type { Shape } from "circula";
import { to, useAddress } from "../../../address.ts";
import { count, share } from "../../../amount.ts";
import { ask } from "../../../api.ts";
import type { RelatedSubject } from "../../../api_types.ts";
import { Answer } from "../../../components/Answer.tsx";
import { Button } from "../../../components/Button.tsx";
import { type Column, LoadedTable, Table } from "../../../components/Table.tsx";
import { UserText } from "../../../components/UserText.tsx";
import { capitalised } from "../../../language.ts";
import { allPages } from "../../../ledger/all_pages.ts";
import { knownStandards, Standard, standardTitle } from "../../../ledger/assessments/Standard.tsx";
import { words as terms } from "../../../ledger/assessments/words.ts";
import { countColumn, linkedColumn, textColumn } from "../../../ledger/columns.tsx";
import { regionName } from "../../../ledger/places.ts";
import { words as ledgerWords, wordFor } from "../../../ledger/words.ts";
import { noteCutShort, useLoaded } from "../../../loaded.ts";
import { words } from "./words.ts";

type Totals = Shape<"Coverage">;
type Figure = Shape<"CoverageFigure">;

interface Props {
  readonly year: string;
  readonly tab: "standards" | "cdo";
}

const figuresOf = { standards: ["claimed", "attested"], cdo: ["members", "with_cdo"] } as const;
const provinceName = (code: string) => regionName(code) || words().noRegion;

export default function Coverage(props: Props) {
  const { query } = useAddress();
  const figure = figuresOf[props.tab].find((name) => name === query.get("figure"));
  return figure ? <Items {...props} figure={figure} of={query.get("of") ?? ""} /> : <Summary {...props} />;
}

async function loadTotals(signal: AbortSignal) {
  const totals = await ask<Totals>("/v1/coverage?limit=1000", { signal });
  if (totals.next) noteCutShort(signal);
  return totals;
}

function Summary(props: Props) {
  const Content = props.tab === "cdo" ? Provinces : Standards;
  return (
    <Answer of={useLoaded(loadTotals, [])} isPart>
      {(totals) => <Content {...props} {...totals} />}
    </Answer>
  );
}

function figureColumns<Row extends Partial<Record<Figure, number>>>(
  { year, tab }: Props,
  codeOf: (row: Row) => string,
): Column<Row>[] {
  return figuresOf[tab].map((figure) =>
    linkedColumn<Row>(
      countColumn(words().figures[figure], (row) => row[figure] ?? 0),
      (row) => (row[figure] ? to("market", year, { tab, figure, of: codeOf(row) }) : undefined),
    ),
  );
}

function Standards({ standards, ...props }: Props & Totals) {
  const say = words();
  const unused = knownStandards.filter((code) => !standards.some(({ standard }) => standard === code));
  const rows = [...standards, ...unused.map((standard) => ({ standard, claimed: 0, attested: 0 }))].sort(
    (a, b) => b.attested - a.attested || b.claimed - a.claimed,
  );
  type Row = (typeof rows)[number];
  const columns: Column<Row>[] = [
    {
      title: say.standard,
      show: ({ standard }) => <Standard code={standard} />,
      csv: ({ standard }) => standard,
      text: ({ standard }) => `${standard} ${standardTitle(standard)}`,
    },
    ...figureColumns<Row>(props, ({ standard }) => standard),
  ];
  return (
    <>
      <Table caption={say.standards} columns={columns} rows={rows} file="coverage-standards" />
      <p class="quiet">
        {say.standardsHint} {terms().unofficial}
      </p>
    </>
  );
}

function Provinces({ provinces, ...props }: Props & Totals) {
  const say = words();
  type Row = (typeof provinces)[number];
  const percent = (part: number, whole: number) => share(Math.round((part / whole) * 1000) * 1000);
  const [members = 0, withCdo = 0] = figuresOf.cdo.map((figure) =>
    provinces.reduce((sum, row) => sum + row[figure], 0),
  );
  const columns: Column<Row>[] = [
    textColumn(say.province, ({ province }) => provinceName(province)),
    ...figureColumns<Row>(props, ({ province }) => province),
    { ...textColumn<Row>(say.coverage, (row) => percent(row.with_cdo, row.members)), figures: true },
  ];
  return (
    <>
      <Table
        caption={say.provinces}
        columns={columns}
        rows={provinces.toSorted((a, b) => b.with_cdo - a.with_cdo || b.members - a.members)}
        total={[say.total, count(members), count(withCdo), percent(withCdo, members)]}
        file="coverage-cdo"
      />
      <p class="quiet">{say.provincesHint}</p>
    </>
  );
}

type Item = RelatedSubject<{ title?: string; description?: { title: string }; profile?: { name: string } }>;

function Items({ year, tab, figure, of }: Props & { figure: Figure; of: string }) {
  const say = words();
  const path = `/v1/coverage/items?figure=${figure}&of=${encodeURIComponent(of)}&limit=1000`;
  const loaded = useLoaded((signal) => allPages<Item>(path, signal), [path]);
  const name = ({ id, fields }: Item) =>
    fields.profile?.name ?? fields.description?.title ?? fields.title ?? id;
  const columns: Column<Item>[] = [
    linkedColumn(
      { title: say.name, show: (item) => <UserText text={name(item)} most={80} />, csv: name },
      ({ kind, id }) =>
        kind === "org"
          ? to("organisation", id, { tab: "credentials" })
          : to("title", id, { tab: "assessments" }),
    ),
    textColumn(say.type, ({ kind }) => capitalised(wordFor(ledgerWords().kinds, kind))),
  ];
  return (
    <LoadedTable
      of={loaded}
      caption={[say.figures[figure], " · ", <UserText text={tab === "cdo" ? provinceName(of) : of} />]}
      columns={columns}
      file="coverage-items"
      actions={<Button href={to("market", year, { tab })}>{say.back}</Button>}
    />
  );
}
