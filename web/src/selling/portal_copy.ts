// The portal's copy of a saved application (docs/reference/portal.md, "Saved sales"). Its operator can read the copy, so
// confidential shares, salts and files other than documents never enter it.
import { sha256 } from "@noble/hashes/sha2.js";
import { base64 } from "@scure/base";
import { hasConfidentialTerms } from "circula/internal";
import { type Audience, isDocumentField } from "../documents/fields.ts";
import { containsPrivateKey } from "../documents/private_key.ts";
import type { Values } from "../forms/model.ts";
import { fetchFromPortal, isPortalDown, noPortal, type PortalRequest, portalFor } from "../portal/client.ts";
import type { Seller } from "./progress.ts";
import { forget, loadSaved, type Saved, save } from "./saved.ts";

/** What only the saving browser has. */
export type Withheld = Readonly<Record<"shares" | "files", boolean>>;

export interface Found {
  readonly saved?: Saved | undefined;
  /** "both": this browser and the portal. "unknown": the portal has not answered. */
  readonly place: "browser" | "both" | "portal" | "unknown" | "none";
  readonly withheld?: Withheld | undefined;
}

interface CopiedFile {
  readonly name: string;
  readonly base64: string;
  readonly audience?: Audience | undefined;
}

const bodyBytesMax = 4 * 2 ** 20;

const digestOf = (text: string) => base64.encode(sha256(new TextEncoder().encode(text)));

export const hasPartner = ({ payees }: Values) => Array.isArray(payees) && payees.length > 1;

export const isConfidential = ({ published, confidential, ...split }: Values) =>
  hasPartner(split) ? !published : confidential === true;

/** Empties the shares and royalties, so that the form asks for them instead of using its defaults. */
function withoutShares({ payees, exchange, fee, published, confidential, ...royalties }: Values): Values {
  return {
    ...Object.fromEntries(Object.keys(royalties).map((id) => [id, ""])),
    ...{ exchange, fee, published, confidential },
    ...(Array.isArray(payees) && { payees: payees.map((row) => ({ party: Object(row).party, share: "" })) }),
  };
}

async function encode({ entries, audiences, uploaded }: Saved, rules: number, withFiles: boolean) {
  const { split = {} } = entries;
  const withheld = { shares: hasConfidentialTerms(rules) && isConfidential(split), files: !withFiles };
  const files = new Map<File, CopiedFile>();
  for (const [file, audience] of withFiles ? audiences : []) {
    const bytes = new Uint8Array(file.size < bodyBytesMax ? await file.arrayBuffer() : new ArrayBuffer(0));
    if (bytes.length === file.size && !containsPrivateKey(new TextDecoder().decode(bytes)))
      files.set(file, { name: file.name, base64: base64.encode(bytes), audience });
  }
  const shared = { ...entries, ...(withheld.shares && { split: withoutShares(split) }) };
  // `withheld` comes last, because the other members change it.
  return JSON.stringify(
    { entries: shared, uploaded: withFiles ? uploaded : undefined, withheld },
    (path, value) => {
      if (!value || !(value instanceof File || path.endsWith("salt"))) return value;
      const copied = isDocumentField(path.split(".").at(-1) ?? "") ? files.get(value) : undefined;
      withheld.files ||= !copied;
      return copied;
    },
  );
}

function decode(text: string): Saved & { withheld?: Withheld } {
  const audiences = new Map<File, Audience | undefined>();
  const parsed = JSON.parse(text, (_, value: CopiedFile | null) => {
    if (typeof value?.base64 !== "string") return value;
    const file = new File([new Uint8Array(base64.decode(value.base64))], value.name);
    audiences.set(file, value.audience);
    return file;
  });
  return { ...parsed, entries: { ...parsed.entries }, audiences };
}

/** Resolves to nothing if the ledger has no portal, or the portal no copy. */
export async function askAbout(title: string, options: PortalRequest) {
  const portal = await portalFor();
  if (!portal && (await isPortalDown())) throw noPortal();
  return portal && (await fetchFromPortal(portal, `/v1/saved-sales/${title}`, options)).text();
}

/** Copies this browser's entries, unless the portal has had them. False if it does not have them afterwards. */
export async function copyToPortal({ rules }: Seller, key: string, title: string): Promise<boolean> {
  const own = await loadSaved(key);
  if (!own || own.copy || !(await portalFor())) return Boolean(own?.copy);
  const whole = await encode(own, rules, true);
  const text = new Blob([whole]).size <= bodyBytesMax ? whole : await encode(own, rules, false);
  return askAbout(title, { body: new Blob([text]) }).then(
    () => save(key, { ...own, copy: digestOf(text) }),
    () => false,
  );
}

/** The portal's copy wins if another device has replaced it. */
export async function findSaved(
  seller: Seller,
  key: string,
  title: string,
  signal: AbortSignal,
): Promise<Found> {
  const isCopied = await copyToPortal(seller, key, title);
  const saved = await loadSaved(key);
  if (saved && !isCopied) return { saved, place: "browser" };
  try {
    const answer = await askAbout(title, { signal });
    if (!answer) return { saved, place: saved ? "browser" : "none" };
    if (saved?.copy === digestOf(answer)) return { saved, place: "both" };
    const copied = decode(answer);
    return { saved: copied, place: "portal", withheld: copied.withheld };
  } catch (fault) {
    if (signal.aborted) throw fault;
    return { saved, place: saved ? "browser" : "unknown" };
  }
}

/** After a failure, the application's page still shows the copy. */
export const forgetCopy = (title: string) => askAbout(title, { method: "DELETE" }).catch(() => undefined);

export const discard = (key: string, title: string) => Promise.all([forget(key), forgetCopy(title)]);
