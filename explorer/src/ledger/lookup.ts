// Reads the public subjects of many objects with a bounded number of requests.
import { ask } from "../api.ts";
import type { RelatedSubject } from "../api_types.ts";
import { titleSubject } from "./names.ts";
import { publicSubjects } from "./public_subjects.ts";
import { relatedTo } from "./related.ts";

/** Above this number of objects, all subjects of the kind are listed and filtered. */
const lookupsMax = 50;

export async function subjectsById<Fields>(kind: string, ids: Iterable<string>, signal: AbortSignal) {
  const wanted = new Set(ids);
  if (wanted.size > lookupsMax)
    return (await publicSubjects<Fields>(`${kind}/`, signal)).filter(({ id }) => wanted.has(id));
  return Promise.all(
    Array.from(wanted, (id) => ask<RelatedSubject<Fields>>(`/v1/subjects/${kind}/${id}`, { signal })),
  );
}

/** The listings or agreements of the given assets and products. */
export async function subjectsOfTitles<Fields extends { product: string }>(
  kind: "listing" | "agreement",
  ids: Iterable<string>,
  signal: AbortSignal,
) {
  const wanted = new Set(ids);
  const lists =
    wanted.size > lookupsMax
      ? [publicSubjects<Fields>(`${kind}/`, signal)]
      : Array.from(wanted, (id) => relatedTo<Fields>(titleSubject(id), [kind], signal));
  return (await Promise.all(lists)).flat().filter(({ fields }) => wanted.has(fields.product));
}
