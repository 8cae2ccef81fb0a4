import type { KnownNames } from "./Named.tsx";
import { type NamedFields, nameIn, nameOf } from "./names.ts";
import { subjectsWithIds } from "./queries.ts";

/** Further organisations and titles appear by id. */
const mostNames = 500;

/** Asks for the names of organisations by their codes, and of what they sold by the hex of its id. */
export async function askNames(parties: Iterable<string>, products: Iterable<string>): Promise<KnownNames> {
  const known = new Map<string, string | undefined>();
  const titleIds = new Map<string, string>();
  const wanted = (ids: Iterable<string>) => [...new Set(ids)].filter(Boolean).slice(0, mostNames);
  const sold = wanted(products);
  await Promise.all([
    ...wanted(parties).map(async (oid) => known.set(oid, await nameOf(`org/${oid}`))),
    // The bytes of an id do not tell its kind.
    ...["product", "asset"].map(async (kind) => {
      for (const { subject, id, fields } of await subjectsWithIds<NamedFields>(kind, sold).catch(() => [])) {
        const hex = subject.slice(kind.length + 1);
        titleIds.set(hex, id);
        known.set(hex, nameIn(fields));
      }
    }),
  ]);
  return { nameOf: (id) => known.get(id), idOf: (hex) => titleIds.get(hex) };
}
