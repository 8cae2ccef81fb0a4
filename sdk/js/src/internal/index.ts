// `circula/internal`: for the web UI only. The package does not export it, so these names may change.

export { originInLink } from "../connector/origin.ts";
export { type BankRow, bankRowClassifier } from "../tables/bank_rows.ts";
export { simplified } from "../tables/scripts.ts";
