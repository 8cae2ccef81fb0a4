// Generates modules from the JSON files of definitions/reconciliation, because the package contains only compiled sources.
// @ts-check
import { read, writeModule } from "./files.mjs";

for (const name of ["vocabulary", "problems", "notes"]) {
  const json = read(`definitions/reconciliation/${name}.json`);
  writeModule(`table_${name}`, `export const ${name} = ${json.trim()};`);
}
