import { type ObjectKind, objectText } from "circula";
import { fromHex, isOrganisationCode, objectKinds } from "circula/internal";
import { to } from "../address.ts";

const customPages = new Map([
  ["org", "organisation"],
  ["asset", "title"],
  ["product", "title"],
  ["catalogue", "entry"],
  ["share", "share"],
  ["listing", "listing"],
  ["order", "deal"],
  ["contract", "deal"],
  ["dispute", "deal"],
  ["event", "sale"],
  ["cycle", "cycle"],
  ["approval", "inbox"],
  ["operation", "operation"],
  ["reg_order", "regulatory-orders"],
  ["pledge", "pledge"],
  ["certificate", "certificate"],
  ["trade_certificate", "certificate"],
]);

export const isObjectId = (text: string) => /^[a-z]{2}-[0-9a-z]{26}$/.test(text);

/** The subject key of an organisation code or an id such as "ct-…". Other text is returned unchanged. */
export function subjectKey(id: string): string {
  if (isOrganisationCode(id)) return `org/${id}`;
  const [kind] = Object.entries(objectKinds).find(([, prefix]) => id.startsWith(`${prefix}-`)) ?? [];
  return kind ? `${kind}/${id}` : id;
}

export const objectAddress = (key: string) => to("object", ...key.split("/"));

/** The best page for a subject key, an object id or an organisation code: its own, or else the generic one. */
export function subjectAddress(keyOrId: string): string {
  const key = subjectKey(keyOrId);
  const [kind = "", id = "", ...rest] = key.split("/");
  const page = customPages.get(kind);
  if (!page || rest.length > 0) return objectAddress(key);
  const bytes = kind in objectKinds ? fromHex(id) : undefined;
  return to(page, bytes?.length === 16 ? objectText(kind as ObjectKind, bytes) : id);
}

/** The organisations and objects in a composite id, such as "as-…/O". */
export const ownersIn = (id: string) =>
  [...new Set(id.split(/[/@]/))].filter((part) => isObjectId(part) || isOrganisationCode(part));

export const currencyInId = (id: string) => /\/([A-Z]{3})$/.exec(id)?.[1];
