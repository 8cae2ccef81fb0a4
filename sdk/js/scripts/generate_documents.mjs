// Writes src/generated/documents.ts: the texts of documents for people, out of sdk/documents. The terms that pages show
// as well stand in src/generated/terms.ts, so that a page loads no more than these.
// @ts-check
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const root = join(dirname(fileURLToPath(import.meta.url)), "../..");
const generated = join(root, "js/src/generated");
/** @param {string} name */
const read = (name) => readFileSync(join(root, "documents", name), "utf8");

const kinds = ["page", "income", "account", "right", "extract", "certificate", "subject", "record", "audit"];
const templates = Object.fromEntries(kinds.map((kind) => [kind, read(`${kind}.html`)]));

/** @type {{ coded: string[], ends: string[], en: Record<string, object>, zh: Record<string, object> }} */
const { coded, ends, en, zh } = JSON.parse(read("words.json"));
const shared = ["rights", "subjects", "terms"];
/** @param {(list: string) => boolean} isWanted */
const lists = (isWanted) =>
  [en, zh].map((all) => Object.fromEntries(Object.entries(all).filter(([list]) => isWanted(list))));
const [enTerms, zhTerms] = lists((list) => shared.includes(list));
const [enWords, zhWords] = lists((list) => !shared.includes(list));
/** @param {unknown} value */
const written = (value) => JSON.stringify(value, undefined, 2);

mkdirSync(generated, { recursive: true });
writeFileSync(
  join(generated, "terms.ts"),
  `// Made by scripts/generate_documents.mjs out of sdk/documents/words.json.

export const ledgerTerms = ${written({ en: enTerms, zh: zhTerms })} as const;
`,
);
writeFileSync(
  join(generated, "documents.ts"),
  `// Made by scripts/generate_documents.mjs out of sdk/documents.

import { ledgerTerms } from "./terms.ts";

export const templates = ${written(templates)} as const;

export const style = ${JSON.stringify(read("style.css"))};

export const words = {
  coded: ${written(coded)},
  ends: ${written(ends)},
  en: { ...ledgerTerms.en, ...${written(enWords)} },
  zh: { ...ledgerTerms.zh, ...${written(zhWords)} },
} as const;
`,
);
