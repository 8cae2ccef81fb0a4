// `circula/tables`: reads CSV files and workbooks.
export * from "./cell_amount.ts";
export * from "./cell_date.ts";
export * from "./days.ts";
export * from "./file_text.ts";
export * from "./refusal.ts";
export * from "./table.ts";
export * from "./table_csv.ts";
export * from "./table_file.ts";
export * from "./table_xlsx.ts";
export * from "./vocabulary.ts";
