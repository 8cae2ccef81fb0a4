// Whether a valid proof is the one that was requested. A node could return that of another subject, or a history that
// ends before a freeze.
import { fromHex } from "../crypto/bytes.ts";
import type { BundleQuestion } from "../proof/bundle_file.ts";
import { objectText } from "../values/object_id.ts";
import type { ProofPosition } from "./proof_position.ts";

/** Whether `named` denotes the subject `key`. As in a route, its first id may be "as-7k2m…", or abbreviated. */
export function isKeyOf(named: string, key: string): boolean {
  const [kind, id = "", ...rest] = decodeURIComponent(named).split("/");
  const [keyKind, keyId = "", ...keyRest] = key.split("/");
  if (kind !== keyKind || rest.join("/") !== keyRest.join("/")) return false;
  const bytes = fromHex(keyId, 16);
  if (id === keyId || !bytes) return id === keyId;
  const [, letters] = /^[a-z]{2}-(.+)$/.exec(id.toLowerCase()) ?? [];
  return letters !== undefined && objectText("asset", bytes).startsWith(letters, "as-".length);
}

/** A path that names neither a subject nor a record, such as "/checkpoint", requires a proof of neither. */
export function answersPath({ subject, question, recordIds }: ProofPosition, path: string): boolean {
  const { pathname, searchParams } = new URL(path, "http://node");
  const [, record] = /^\/v1\/records\/(\w+)\/receipt$/.exec(pathname) ?? [];
  if (record) return recordIds?.some((id) => id.startsWith(record)) ?? false;
  const [, named] = /^\/v1\/proofs\/(.+)$/.exec(pathname) ?? [];
  if (!named || !subject) return !named && !subject && !recordIds;
  // A subject that does not exist answers every question.
  const asked = questionIn(searchParams);
  return isKeyOf(named, subject) && (!question || Object.values(question).join() === asked.join());
}

function questionIn(query: URLSearchParams): [BundleQuestion["ask"], ...unknown[]] {
  const ms = (name: string) => momentMs(query.get(name) ?? "");
  if (query.get("history") === "1") return ["history"];
  if (query.has("history_to")) return ["history-to", query.get("history_to")];
  if (query.has("from")) return ["period", ms("from"), ms("to")];
  if (query.has("before")) return ["before", ms("before")];
  return query.has("height") ? ["height", query.get("height")] : ["value"];
}

/** A month or a date begins at UTC+8. */
function momentMs(text: string): number {
  const time = text.includes("T") ? text : `${`${text}-01`.slice(0, 10)}T00:00:00+08:00`;
  return Math.max(0, Date.parse(time));
}
