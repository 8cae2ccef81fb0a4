import { to } from "../../address.ts";
import { count } from "../../amount.ts";
import { Badge } from "../../components/Badge.tsx";
import { Button } from "../../components/Button.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { linkedColumn, organisationColumn, textColumn } from "../../ledger/columns.tsx";
import { optionLabel } from "../../ledger/labels/labels.ts";
import { minimumRoute, type Terms, thresholdsText } from "../../ledger/security/exports.ts";
import { objectAddress } from "../../ledger/subject_address.ts";
import { words } from "../../oversight/security_words.ts";
import type { YearTotals } from "./load.ts";

interface Props {
  readonly totals: readonly YearTotals[];
  readonly terms: Terms;
  readonly canFile: boolean;
}

export function Exports({ totals, terms, canFile }: Props) {
  const say = words();
  const personsColumn = (
    title: string,
    field: "persons" | "sensitive_persons",
    thresholds: number[],
  ): Column<YearTotals> => ({
    title,
    figures: true,
    show: ({ fields }) => {
      const next = Math.min(...thresholds.filter((threshold) => threshold > Number(fields[field])));
      return (
        <>
          {count(fields[field])}
          <div class="quiet">{Number.isFinite(next) ? say.nextThreshold(count(next)) : say.reached}</div>
        </>
      );
    },
    csv: ({ fields }) => fields[field],
  });
  const route = ({ fields }: YearTotals) => optionLabel("route", minimumRoute(fields, terms));
  const columns: Column<YearTotals>[] = [
    organisationColumn(say.exporter, ({ exporter }) => exporter),
    linkedColumn(
      textColumn(words().year, ({ year }) => year),
      ({ subject }) => objectAddress(subject),
    ),
    personsColumn(say.persons, "persons", [terms.export_contract_persons, terms.export_assessment_persons]),
    personsColumn(say.sensitive, "sensitive_persons", [terms.export_assessment_sensitive_persons]),
    {
      title: say.route,
      show: (row) => (
        <>
          {route(row)} {row.fields.critical_infrastructure && <Badge>{say.critical}</Badge>}
        </>
      ),
      csv: route,
    },
    {
      title: say.tabs.filings,
      show: ({ exporter }) => (
        <a href={to("security", { tab: "filings", of: exporter })}>{say.viewFilings}</a>
      ),
    },
  ];
  return (
    <>
      <Table
        caption={say.totals}
        columns={columns}
        rows={totals}
        file="data-exports"
        empty={say.noExports}
        actions={canFile && <Button href={to("new", "attest export")}>{say.fileExport}</Button>}
      />
      <p class="quiet">
        {thresholdsText(terms)} {say.currentThresholds}
      </p>
    </>
  );
}
