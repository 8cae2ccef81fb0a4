import { itemsMax, loadEach } from "./load_each.ts";
import { titleSubject } from "./names.ts";
import { relatedTo, subjectFields } from "./queries.ts";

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

/** The target of a freeze or recall. */
export interface OrderTarget {
  readonly subject?: string;
  readonly data?: string;
  readonly with_products?: boolean;
}

/** The titles that a regulatory order names, and the derived titles that it also covers. */
export async function titlesUnder({ subject, data, with_products }: OrderTarget, signal: AbortSignal) {
  const list = data ? await subjectFields<{ assets: string[] }>(`data/${data}`, signal) : undefined;
  const named = subject ? [subject] : (list?.assets ?? []);
  const derived = with_products ? await loadEach(named, (id) => allDerived(id, signal)) : [];
  return { named, derived: [...new Set(derived.flat())].filter((id) => !named.includes(id)) };
}
