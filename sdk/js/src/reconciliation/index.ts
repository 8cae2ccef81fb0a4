// `circula/reconciliation`: reads bank statements.
export type { ReadOptions } from "./read_options.ts";
export type { Line, Statement } from "./statement.ts";
export { readStatement } from "./statement_file.ts";
