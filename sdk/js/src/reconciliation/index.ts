// `circula/reconciliation`: reads bank statements, and compares them with the ledger.
export * from "./comparison.ts";
export * from "./read_options.ts";
export * from "./statement.ts";
export * from "./statement_file.ts";
