// The parts of an application that are signed later. This browser has all of them; portal_copy.ts serves other devices.
import type { Shape } from "circula";
import type { Audience } from "../documents/fields.ts";
import type { Values } from "../forms/model.ts";
import type { Uploaded } from "../hosting/Upload.tsx";
import { isProduct, type Title } from "../ledger/holdings.ts";
import { subjectFields } from "../ledger/queries.ts";
import type { Seller } from "./progress.ts";

export type PartName = "data" | "basis" | "product" | "assessment" | "listing" | "split";
export type Entries = Readonly<Partial<Record<PartName, Values>>>;

export interface Saved {
  readonly entries: Entries;
  readonly audiences: ReadonlyMap<File, Audience | undefined>;
  readonly uploaded?: Uploaded | undefined;
  /** The digest of the portal's copy. Absent until the portal has one. */
  readonly copy?: string;
  /** The digest of the rows whose import lists the product, instead of the entries. */
  readonly imported?: string;
}

type Digest = { readonly digest?: string };

export interface Description {
  readonly title?: string;
  readonly content?: Digest;
  readonly process?: Digest;
}

/** Unlike the title's id, this is known before signing, so it also works for a draft that is submitted elsewhere. */
export const savedKey = ({ chainId, oid }: Seller, { title, content, process }: Description = {}) =>
  [chainId, oid, (content ?? process)?.digest, title].join("/");

export async function keyOfTitle(seller: Seller, { id, fields }: Title, signal: AbortSignal) {
  const registered = isProduct(id)
    ? await subjectFields<Shape<"ProductVersionState">>(`product/${id}/1`, signal)
    : fields;
  return savedKey(seller, registered?.description);
}

function transact<Result>(mode: IDBTransactionMode, act: (store: IDBObjectStore) => IDBRequest<Result>) {
  return new Promise<IDBDatabase>((resolve, reject) => {
    const opening = indexedDB.open("circula-selling");
    opening.onupgradeneeded = () => opening.result.createObjectStore("applications");
    opening.onsuccess = () => resolve(opening.result);
    opening.onerror = () => reject(opening.error);
  }).then((database) => {
    const transaction = database.transaction("applications", mode);
    const request = act(transaction.objectStore("applications"));
    database.close();
    return new Promise<Result>((resolve, reject) => {
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = () => reject(transaction.error);
    });
  });
}

/** Resolves to false if the browser refuses. Reading from such a browser finds nothing. */
export const save = (key: string, saved: Saved) =>
  transact("readwrite", (store) => store.put(saved, key)).then(Boolean, () => false);

export const loadSaved = (key: string) =>
  transact<Saved | undefined>("readonly", (store) => store.get(key)).catch(() => undefined);

export const savedKeys = () =>
  transact("readonly", (store) => store.getAllKeys()).catch((): IDBValidKey[] => []);

export const forget = (key: string) => transact("readwrite", (store) => store.delete(key)).catch(() => {});

/** Keeps the text of an unfinished form in this tab, so that Back or a reload loses only the chosen files. */
export const keepTyped = (entries: Entries, item: string) =>
  sessionStorage.setItem(
    item,
    JSON.stringify(entries, (path, value) =>
      value instanceof File || path.endsWith("salt") ? undefined : value,
    ),
  );

export function withTyped(entries: Entries, item: string): Entries {
  const typed: Entries = JSON.parse(sessionStorage.getItem(item) ?? "{}");
  const merged = Object.entries(typed).map(([name, values]) => [
    name,
    { ...entries[name as PartName], ...values },
  ]);
  return { ...entries, ...Object.fromEntries(merged) };
}
