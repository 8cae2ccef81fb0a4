// Names of organisations and titles, which records only have the ids of. Each is asked for once.

import { useEffect, useState } from "preact/hooks";
import { ask } from "../api.ts";
import type { Subject } from "../api_types.ts";

interface NamedFields {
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
  const name = ask<Subject<NamedFields>>(`/v1/subjects/${subject}`).then(
    ({ fields }) =>
      fields.profile?.name ??
      fields.title ??
      fields.description?.title ??
      (fields.content?.name || fields.proposed?.name),
    () => {
      asked.delete(subject); // it may be had the next time
      return undefined;
    },
  );
  asked.set(subject, name);
  return name;
}

/** The key of the subject that an id such as "as-7k2m…" or "pd-7k2m…" names. */
export function titleSubject(id: string): string {
  return `${id.startsWith("pd-") ? "product" : id.startsWith("en-") ? "catalogue" : "asset"}/${id}`;
}
