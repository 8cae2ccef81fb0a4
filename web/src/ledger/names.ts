// Names of organisations and titles, which records only have the ids of. Each is asked for once.

import { useEffect, useState } from "preact/hooks";
import { readSubject, subjectsWithIds } from "./queries.ts";

export interface NamedFields {
  readonly profile?: { readonly name: string };
  readonly title?: string;
  readonly content?: { readonly name?: string };
  readonly proposed?: { readonly name?: string };
  readonly description?: { readonly title: string };
}

const asked = new Map<string, Promise<string | undefined>>();

/** `subject` is "org/…", "asset/…" or "product/…". Undefined until it is known, and for what has no name. */
export function useName(subject: string): string | undefined {
  const [loaded, setLoaded] = useState<{ subject: string; name: string | undefined }>();
  useEffect(() => {
    let isWanted = true;
    nameOf(subject).then((name) => isWanted && setLoaded({ subject, name }));
    return () => {
      isWanted = false;
    };
  }, [subject]);
  // A table reuses its cells for other rows, which must not show the previous name.
  return loaded?.subject === subject ? loaded.name : undefined;
}

export function nameOf(subject: string): Promise<string | undefined> {
  const before = asked.get(subject);
  if (before) return before;
  const name = fieldsOf(subject)
    .then(nameIn)
    .catch(() => {
      asked.delete(subject); // it may be had the next time
      return undefined;
    });
  asked.set(subject, name);
  return name;
}

export const nameIn = (fields: NamedFields) =>
  fields.profile?.name ??
  fields.title ??
  fields.description?.title ??
  (fields.content?.name || fields.proposed?.name);

/** By kind, until the next microtask. */
const batches = new Map<string, { ids: string[]; found: Promise<Map<string, NamedFields>> }>();

/** Lookups made together, such as by the rows of a table, share requests. What a batch lacks is asked for alone. */
async function fieldsOf(subject: string): Promise<NamedFields> {
  const kind = subject.slice(0, subject.indexOf("/"));
  const id = subject.slice(kind.length + 1);
  const batch = batches.get(kind) ?? newBatch(kind);
  batch.ids.push(id);
  return (await batch.found).get(id) ?? (await readSubject<NamedFields>(subject)).fields;
}

function newBatch(kind: string) {
  const ids: string[] = [];
  const found = Promise.resolve().then(async () => {
    batches.delete(kind);
    const subjects = ids.length > 1 ? await subjectsWithIds<NamedFields>(kind, ids).catch(() => []) : [];
    return new Map(subjects.map(({ id, fields }) => [id, fields]));
  });
  batches.set(kind, { ids, found });
  return { ids, found };
}

/** The key of the subject that an id such as "as-7k2m…" or "pd-7k2m…" names. */
export function titleSubject(id: string): string {
  return `${id.startsWith("pd-") ? "product" : id.startsWith("en-") ? "catalogue" : "asset"}/${id}`;
}
