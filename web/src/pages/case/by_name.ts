import type { Column } from "../../components/Table.tsx";
import { organisationColumn, titleColumn } from "../../ledger/columns.tsx";
import type { CaseRecord } from "./load.ts";

/** Columns whose CSV cells contain names instead of ids, as all files of a case do. */
export function byName({ nameOf }: CaseRecord) {
  const named =
    (column: typeof organisationColumn) =>
    <Row>(title: string, get: (row: Row) => string | undefined): Column<Row> => ({
      ...column(title, get),
      csv: (row) => nameOf(get(row) ?? ""),
    });
  return { organisation: named(organisationColumn), title: named(titleColumn) };
}
