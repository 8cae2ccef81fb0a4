// An asset report, for its page and for the offline verifier.

import type { AssetLine, AssetReport, ReportedTitle } from "circula";
import { assetWords, basicTerms } from "circula/internal";
import type { ComponentChildren } from "preact";
import { figure, money, share } from "../../amount.ts";
import { Banner } from "../../components/Banner.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Figure, Figures } from "../../components/Figure.tsx";
import { Section } from "../../components/Layout.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { capitalised, language } from "../../language.ts";
import { endInstant, moment, shortDay } from "../../time.ts";
import { assetCsv } from "./csv.ts";
import { words } from "./words.ts";

interface Row {
  readonly title: ReportedTitle;
  readonly item: AssetLine["item"];
  /** A title's rights share one row. */
  readonly lines: readonly AssetLine[];
}

const rowsOf = (title: ReportedTitle): Row[] => [
  { title, item: "right", lines: title.lines.filter(({ item }) => item === "right") },
  ...title.lines
    .filter(({ item }) => item !== "right")
    .map((line) => ({ title, item: line.item, lines: [line] })),
];

const nameOf = ({ name }: ReportedTitle) => <UserText text={name} most={80} />;
const startMs = (day = "") => Date.parse(`${day}T00:00:00+08:00`);

function details({ right, ppm = 0, party, party_name, first_day, last_day }: AssetLine) {
  return [
    right && <p>{`${capitalised(basicTerms[language()].rights[right])} ${share(ppm)}`}</p>,
    party && [
      <UserText text={party_name || party} most={80} />,
      <p class="quiet">{`${shortDay(startMs(first_day))} – ${shortDay(startMs(last_day))}`}</p>,
    ],
  ];
}

interface Props {
  readonly report: AssetReport;
  readonly titleAddress?: (id: string) => string;
  readonly emptyAction?: ComponentChildren;
}

export function AssetTables({ report, titleAddress, emptyAction }: Props) {
  const say = words();
  const { items, notes } = assetWords(language());
  const { year, provisional, proven_ms } = report;
  const columns: Column<Row>[] = [
    {
      title: say.ownershipTitle,
      show: ({ title, item }) => [
        titleAddress ? <a href={titleAddress(title.id)}>{nameOf(title)}</a> : nameOf(title),
        item === "right" &&
          [title.certificate, say.validThrough(shortDay(startMs(title.last_day)))].map((text) => (
            <p class="quiet">{text}</p>
          )),
      ],
      text: ({ title }) => `${title.name} ${title.certificate}`,
    },
    { title: say.item, show: ({ item }) => items[item], text: ({ item }) => items[item] },
    {
      title: say.details,
      show: ({ lines }) => lines.map(details),
      text: ({ lines }) => lines[0]?.party_name ?? "",
    },
    {
      title: say.amount,
      figures: true,
      show: ({ lines: [line] }) => line?.currency && money(line.amount_minor ?? "0", line.currency),
    },
  ];
  return (
    <>
      {provisional && <Banner tone="pending">{notes.provisional}</Banner>}
      <Figures>
        {report.totals.map(({ item, amount_minor = "0", currency = "" }) => (
          <Figure label={items[item]} value={figure(amount_minor, currency)} unit={currency} />
        ))}
      </Figures>
      <Table
        caption={say.asOf(provisional ? moment(proven_ms) : endInstant(startMs(`${Number(year) + 1}-01-01`)))}
        columns={columns}
        rows={report.titles.flatMap(rowsOf)}
        file={`asset-report-${year}`}
        csv={() => assetCsv(report)}
        empty={<EmptyState title={notes.empty} action={emptyAction} />}
      />
      <p>
        {notes.valuation} {notes.income}
      </p>
      <Section title={say.scope}>
        <Facts
          rows={[
            [say.proven, notes.proven],
            [say.notProven, notes.unproven],
            [say.oldestProof, moment(proven_ms)],
          ]}
        />
      </Section>
    </>
  );
}
