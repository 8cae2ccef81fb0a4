import { itemsMax, loadEach } from "./load_each.ts";
import { titleSubject } from "./names.ts";
import { relatedTo } from "./queries.ts";

export async function derivedFrom(id: string, signal: AbortSignal): Promise<string[]> {
  const related = await relatedTo(titleSubject(id), ["product", "asset"], signal);
  // Each version of a product is a separate subject.
  return [...new Set(related.map((one) => one.id.split("/")[0] as string))].filter((other) => other !== id);
}

/** The titles derived directly or indirectly. The search stops once it exceeds `itemsMax`. */
export async function allDerived(id: string, signal: AbortSignal): Promise<string[]> {
  const seen = new Set<string>();
  let level = [id];
  while (level.length > 0 && seen.size <= itemsMax) {
    const found = await loadEach(level, (one) => derivedFrom(one, signal));
    level = [...new Set(found.flat())].filter((one) => one !== id && !seen.has(one));
    for (const one of level) seen.add(one);
  }
  return [...seen];
}
