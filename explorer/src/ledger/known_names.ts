import { fromHex, objectText } from "circula";
import { ask } from "../api.ts";
import type { KnownNames } from "./Named.tsx";
import { nameOf, titleSubject } from "./names.ts";

/** Of more the ids are shown: each name is a question to the node. */
const mostNames = 500;

/** Asks for the names of organisations by their codes, and of what they sold by the hex of its id. */
export async function askNames(parties: Iterable<string>, products: Iterable<string>): Promise<KnownNames> {
  const known = new Map<string, string | undefined>();
  const titleIds = new Map<string, string>();
  const wanted = (ids: Iterable<string>) => [...new Set(ids)].filter(Boolean).slice(0, mostNames);
  await Promise.all([
    ...wanted(parties).map(async (oid) => known.set(oid, await nameOf(`org/${oid}`))),
    ...wanted(products).map(async (hex) => {
      const id = await titleId(hex);
      if (!id) return;
      titleIds.set(hex, id);
      known.set(hex, await nameOf(titleSubject(id)));
    }),
  ]);
  return { nameOf: (id) => known.get(id), idOf: (hex) => titleIds.get(hex) };
}

/**
 * What was sold is a product or, before there were any, an asset; its bytes do not tell. Lists are asked, since browsers
 * report each 404.
 */
async function titleId(hex: string): Promise<string | undefined> {
  const id = fromHex(hex);
  if (!id) return undefined;
  for (const text of [objectText("product", id), objectText("asset", id)]) {
    const query = new URLSearchParams({ prefix: titleSubject(text), limit: "1" });
    const there = await ask<{ subjects: readonly unknown[] }>(`/v1/subjects?${query}`).catch(() => undefined);
    if (there && there.subjects.length > 0) return text;
  }
  return undefined;
}
