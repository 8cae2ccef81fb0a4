// Writes the prefixes of ids, the decimals of currencies, the outcome codes and the features of rules versions, out of the
// program's own tables. Also writes src/generated/forms.ts, a typed copy of record_forms.json.
// @ts-check
import { read, writeModule } from "./files.mjs";

/**
 * One line for each match in a table of ledger/values.
 * @param {string} file
 * @param {RegExp} row
 * @param {(parts: string[]) => string} line
 */
function rows(file, row, line) {
  const found = [...read(`ledger/values/${file}`).matchAll(row)];
  if (found.length === 0) throw new Error(`ledger/values/${file} has no table of this form any more`);
  return found.map((match) => `  ${line(match.slice(1))},`).join("\n");
}

/** @param {string} literals C++ string literals, separated by commas or, within one text, by line ends. */
function texts(literals) {
  return literals
    .split(/"\s*,\s*"/)
    .map((text) => JSON.parse(`"${text.replace(/^"|"$/g, "").replaceAll(/"\s+"/g, "")}"`));
}

const kinds = rows("object_kinds.inc", /^CIRCULA_OBJECT\(\w+, "(\w+)", "(\w+)"\)/gm, ([name, prefix]) => {
  return `${name}: "${prefix}"`;
});
const decimals = rows("currency.cpp", /\{"([A-Z]{3})", (\d)[,}]/g, ([code, digits]) => `${code}: ${digits}`);
const outcomes = rows(
  "outcome_table.inc",
  /^CIRCULA_CODE\((\d+), (\w+), \w+, \d+, (\w+), \d+,\s*(".*?")\)$/gms,
  ([number, name, retryable, literals = ""]) => {
    const [cause, remedy, en, zh] = texts(literals);
    return `${name}: ${JSON.stringify({ number: Number(number), retryable: retryable === "true", cause, remedy, en, zh })}`;
  },
);

writeModule(
  "values",
  `/** Each kind of object that a record creates, with the prefix of its id. */
export const objectKinds = {
${kinds}
} as const;

/** How many decimals the amounts of a currency have. */
export const currencyDecimals: { readonly [currency: string]: number } = {
${decimals}
};`,
);

// A separate module, so that a bundle that only formats amounts does not contain every error text.
writeModule(
  "outcomes",
  `/** Why each outcome happens and what to do, and what people call it. */
export const outcomes = {
${outcomes}
} as const;`,
);

// One function for each feature, so that a bundle contains only those that it asks for.
const features = [...read("ledger/values/features.inc").matchAll(/^CIRCULA_FEATURE\(k(\w+), (\d+),/gm)];
writeModule(
  "features",
  features
    .map(([, name, first]) => `export const has${name} = (rules: number): boolean => rules >= ${first};`)
    .join("\n"),
);

const bodies = new Map(
  JSON.parse(read("definitions/ledger_types.json"))
    .flatMap((/** @type {{ records?: string[][] }} */ { records = [] }) => records)
    .map((/** @type {string[]} */ [, version, name, body]) => [`${name} ${version}`, body]),
);
const textLimits = Object.entries(JSON.parse(read("definitions/text_fields.json")).records).map(
  ([record, fields]) => [
    bodies.get(record),
    Object.fromEntries(
      Object.entries(fields).map(([path, { bytes, characters }]) => [path, bytes ?? -characters]),
    ),
  ],
);
writeModule(
  "text_limits",
  `/** By record body and path: the most bytes of a free text or, if negative, its most characters. */
export const textLimits: Readonly<Record<string, Readonly<Record<string, number>>>> = ${JSON.stringify(Object.fromEntries(textLimits))};`,
);

const forms = read("sdk/js/record_forms.json").trim();
writeModule("forms", `export const formRows = ${forms} as const;`);
