import type { Shape } from "circula";
import { to } from "../../address.ts";
import { count } from "../../amount.ts";
import { ask } from "../../api.ts";
import { Answer } from "../../components/Answer.tsx";
import { Badge } from "../../components/Badge.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { Figure, Figures } from "../../components/Figure.tsx";
import { FilterBar, Select } from "../../components/FilterBar.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { countColumn, linkedColumn, nameColumn, textColumn } from "../../ledger/columns.tsx";
import { useLoaded } from "../../loaded.ts";
import { words } from "../../sharing/words.ts";

type Report = Shape<"SharingReport">;
type Row = Report["departments"][number];

const meanDays = (total: number, answered: number) =>
  answered ? (Math.round((10 * total) / answered) / 10).toFixed(1) : "";

function columns(): Column<Row>[] {
  const say = words();
  const figure = (name: keyof typeof say.figures, isMinor = false) => ({
    ...countColumn<Row>(say.figures[name], (row) => row[name]),
    isMinor,
  });
  const late = (row: Row) => (row.overdue > 0 ? <Badge tone="overdue">{count(row.overdue)}</Badge> : "0");
  return [
    nameColumn(say.department, "sharing", ({ oid, name }) => ({ id: oid, name })),
    linkedColumn(figure("entries", true), ({ oid }) => to("catalogue", { tab: "entries", provider: oid })),
    figure("sent", true),
    figure("received"),
    figure("refused"),
    {
      ...textColumn<Row>(say.meanDays, (row) => meanDays(row.answer_days_total, row.answered)),
      figures: true,
    },
    figure("answered_late"),
    figure("unanswered"),
    { ...figure("overdue"), show: late },
  ];
}

/** The data authority's ranking. An empty `year` selects all requests. */
export function Departments({ year }: { year: string }) {
  const path = `/v1/reports/sharing${year && `?period=${encodeURIComponent(year)}`}`;
  const loaded = useLoaded((signal) => ask<Report>(path, { signal }), [path]);
  return (
    <Answer of={loaded} isPart>
      {(report) => <Ranking {...report} year={year} />}
    </Answer>
  );
}

function Ranking({ departments, ledger_time, year }: Report & { year: string }) {
  const say = words();
  const sum = (name: Exclude<keyof Row, "oid" | "name">) =>
    departments.reduce((total, row) => total + row[name], 0);
  const years = ["", ...[0, 1, 2, 3, 4].map((back) => String(Number(ledger_time.slice(0, 4)) - back))];
  const accredit = (
    <Button href={to("new", "attest credential", { "credential.activities": "department" })}>
      {say.accredit}
    </Button>
  );
  return (
    <>
      <FilterBar>
        <Select
          label={say.period}
          value={year}
          options={years.map((each) => [each, each || say.allYears])}
          onChange={(chosen) => location.assign(to("sharing", { year: chosen }))}
        />
      </FilterBar>
      <Figures>
        <Figure label={say.requests} value={count(sum("received"))}>
          {say.figures.pending} {count(sum("pending"))}
        </Figure>
        <Figure
          label={say.meanTime}
          value={meanDays(sum("answer_days_total"), sum("answered")) || "—"}
          unit={say.workingDays}
        />
        <Figure label={say.figures.refused} value={count(sum("refused"))} />
        <Figure label={say.figures.overdue} value={count(sum("overdue"))} />
      </Figures>
      <Table
        caption={say.tabs.departments}
        columns={columns()}
        rows={departments}
        file="sharing-departments"
        empty={<EmptyState title={say.noDepartments} action={accredit} />}
      />
      <p class="quiet">{say.figuresHint}</p>
    </>
  );
}
