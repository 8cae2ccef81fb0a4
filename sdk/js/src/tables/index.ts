// `circula/tables`: reads CSV files and workbooks.
export { isoDate } from "./days.ts";
export type { TableOptions } from "./options.ts";
export { Refusal } from "./refusal.ts";
export type { Cell, CellRange, NumberFormat, Row, Table } from "./table.ts";
export { readTables } from "./table_file.ts";
