import type { Column } from "../../components/Table.tsx";
import type { CaseRecord } from "./load.ts";

/** The CSV files of a case contain names instead of ids. */
export const byName = <Row>({ nameOf }: CaseRecord, column: Column<Row>): Column<Row> => ({
  ...column,
  csv: (row) => nameOf(column.csv?.(row) ?? ""),
});
