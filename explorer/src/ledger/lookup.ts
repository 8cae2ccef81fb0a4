// Reads the public subjects of many objects with a bounded number of requests.
import { titleSubject } from "./names.ts";
import { publicSubjects, relatedTo, subjectsWithIds } from "./queries.ts";

/** Above this number of objects, all subjects of the kind are listed and filtered. */
const lookupsMax = 50;

/** In the order of `ids`. */
export async function subjectsById<Fields>(kind: string, ids: Iterable<string>, signal: AbortSignal) {
  const wanted = [...new Set(ids)];
  const found = new Map((await subjectsWithIds<Fields>(kind, wanted, signal)).map((one) => [one.id, one]));
  return wanted.flatMap((id) => found.get(id) ?? []);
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
