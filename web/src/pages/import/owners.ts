// Gives the rows of a file with many owners their codes, from a second table of names and codes.
import { excerpt, orRefusal, wordKey } from "circula/internal";
import { Refusal } from "circula/tables";
import type { Who } from "../../api_types.ts";
import { rowProblem, UnusableFile } from "./definition.ts";
import { suggestedMapping } from "./mapping.ts";
import { type InputSheet, mapRows, scalarCell, sheetOf } from "./rows.ts";
import { readSources } from "./source.ts";
import { words } from "./words.ts";

/** Codes, by the word key of their names. */
export type Owners = ReadonlyMap<string, string>;

/** Throws `UnusableFile`. */
export function readOwners(bytes: Uint8Array): Owners | Refusal {
  const [source] = readSources("members", bytes);
  if (source.refusal) return source.refusal;
  const mapping = suggestedMapping("members", sheetOf(source, {}));
  const { oid: codeAt = -1, name: nameAt = -1 } = mapping.positions;
  if (codeAt < 0 || nameAt < 0) throw new UnusableFile(words().ownerHeadings);
  const table = orRefusal(() => mapRows("members", source, mapping));
  if (table instanceof Refusal) return table;
  const codes = new Map<string, string>();
  for (const {
    cells: { name: nameCell, oid },
  } of table.rows) {
    const [name, code] = [scalarCell(nameCell).text, scalarCell(oid).text];
    if (!name || !code) continue;
    if (wordKey(codes.get(wordKey(name)) ?? code) !== wordKey(code))
      throw new UnusableFile(words().twoCodes(excerpt(name)));
    codes.set(wordKey(name), code);
  }
  return codes;
}

/** A row whose owner is unknown gets a problem. An owner keeps only its own rows. */
export function withOwners({ rows, reading }: InputSheet, owners: Owners, who: Who): InputSheet {
  for (const { cells, problems } of rows) {
    const { owner, owner_name } = cells;
    if (scalarCell(owner).text) continue;
    const { text } = scalarCell(owner_name);
    const code = owners.get(wordKey(text));
    // An empty cell would stand for the caller.
    Object.assign(cells, { owner: code ?? "?" });
    if (!code) problems.push(rowProblem("owner", "unknown_owner", text));
  }
  if (who.kinds.some((role) => ["exchange", "registrar", "regulator"].includes(role)))
    return { rows, reading };
  const code = wordKey(who.oid.slice(who.oid.indexOf(":") + 1));
  for (const {
    row,
    cells: { owner },
  } of rows) {
    if (!wordKey(scalarCell(owner).text).includes(code)) reading.skip("other_owner", row);
  }
  return { rows: rows.filter(({ row }) => !reading.reasons.has(row)), reading };
}
