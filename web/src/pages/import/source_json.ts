// JSON Lines, JSON arrays, DCAT catalogues and responses of CKAN's API. Values stay JSON, for the planner to interpret.

import { type Json, type JsonObject, LedgerError } from "circula";
import { isJsonObject, parseJson, type SkipReason, limits as tableLimits } from "circula/internal";
import { datasetKeys, type Kind, UnusableFile } from "./definition.ts";
import { words } from "./words.ts";

/** "title" for "dct:title". */
const localName = (key: string) => key.replace(/^.*[:#]/s, "");
const oneOrMany = (value: Json | undefined): Json[] => (Array.isArray(value) ? value : [value ?? null]);

const memberNamed = (node: Json | undefined, name: string) =>
  isJsonObject(node) ? Object.entries(node).find(([key]) => localName(key) === name)?.[1] : undefined;
const hasType = (node: Json, name: string) =>
  oneOrMany(memberNamed(node, "@type")).some((type) => typeof type === "string" && localName(type) === name);

/** A JSON-LD node that only refers to a resource, or states its type. */
const isBareNode = (node: JsonObject) =>
  "@id" in node && Object.keys(node).every((key) => key.startsWith("@"));

const isCkanResponse = (document: Json) =>
  typeof memberNamed(document, "success") === "boolean" &&
  ["result", "error"].some((name) => memberNamed(document, name) !== undefined);

function ckanDatasets(response: Json): Json[] {
  const result = memberNamed(response, "result");
  if (result === undefined || !memberNamed(response, "success")) throw new UnusableFile(words().ckanError);
  const datasets = oneOrMany(memberNamed(result, "results") ?? result);
  if (datasets.some((dataset) => typeof dataset === "string")) throw new UnusableFile(words().ckanNames);
  return datasets;
}

function datasetsIn(document: Json): Json[] {
  if (!isJsonObject(document)) return oneOrMany(document);
  const key = datasetKeys.find((name) => document[name] && typeof document[name] === "object");
  if (!key) return hasType(document, "Catalog") ? [] : [document];
  return oneOrMany(document[key]).flatMap((node) => {
    if (key !== "@graph" || hasType(node, "Dataset")) return [node];
    return hasType(node, "Catalog") ? datasetsIn(node) : [];
  });
}

function parsed(text: string): Json | LedgerError {
  try {
    return parseJson(text);
  } catch (fault) {
    if (fault instanceof LedgerError) return fault;
    throw fault;
  }
}

/** The records with their row numbers, and the number of datasets that a CKAN search has found on all its pages. */
function jsonRecords(text: string) {
  if (/^\s*```/.test(text)) throw new UnusableFile(words().codeBlock);
  const records: [number, Json][] = [];
  let portalRows = 0;
  const append = (all: readonly Json[]) => {
    for (const record of all) records.push([records.length + 1, record]);
  };
  const appendResponse = (response: Json) => {
    append(ckanDatasets(response));
    portalRows = Number(memberNamed(memberNamed(response, "result"), "count") ?? 0);
  };
  const document = parsed(text);
  if (!(document instanceof LedgerError)) {
    if (isCkanResponse(document)) appendResponse(document);
    else append(datasetsIn(document));
    return { records, portalRows };
  }
  for (const [at, line] of text.split("\n").entries()) {
    if (!line.trim()) continue;
    const record = parsed(line);
    if (record instanceof LedgerError)
      throw new UnusableFile(
        at === 0 ? words().invalidJson(positionOf(document), document.detail) : words().invalidRow(at + 1),
      );
    if (isCkanResponse(record)) appendResponse(record);
    else records.push([at + 1, record]);
  }
  return { records, portalRows };
}

const positionOf = ({ cause }: LedgerError) => cause as { line: number; column: number };

function skipReason(kind: Kind, record: JsonObject): SkipReason | undefined {
  // An exported catalogue also contains listed products.
  if ("@type" in record && "listing" in record) return kind === "catalogue" ? "listing" : undefined;
  const { name, title, state, private: isPrivate } = record;
  const isCkan = name !== undefined && title !== undefined;
  return isCkan && (isPrivate === true || state === "draft" || state === "deleted")
    ? "unpublished"
    : undefined;
}

/** The members of a nested object also get headings, such as "publisher.name". */
export function jsonSource(kind: Kind, text: string) {
  const headings: string[] = [];
  const position = (heading: string) => {
    if (!headings.includes(heading) && headings.push(heading) > tableLimits.columns)
      throw new UnusableFile(words().tooManyKeys(tableLimits.columns));
    return headings.indexOf(heading);
  };
  const { records, portalRows } = jsonRecords(text);
  const rows = records.flatMap(([number, record]) => {
    if (!isJsonObject(record)) throw new UnusableFile(words().invalidRow(number));
    if (isBareNode(record)) return [];
    const cells: Json[] = [];
    for (const [key, value = null] of Object.entries(record)) {
      cells[position(localName(key))] = value;
      for (const [innerKey, inner = null] of oneOrMany(value)
        .filter(isJsonObject)
        .flatMap((item) => Object.entries(item))) {
        const index = position(`${localName(key)}.${localName(innerKey)}`);
        const list = cells[index];
        if (Array.isArray(list)) list.push(inner);
        else cells[index] = [inner];
      }
    }
    return { number, cells, skipReason: skipReason(kind, record) };
  });
  return { headings, rows, portalRows };
}
