import { loadEach } from "./load_each.ts";
import { titleSubject } from "./names.ts";
import { relatedTo, subjectFields } from "./queries.ts";

/** Each version of a product is a separate subject. */
const titleOf = ({ id }: { id: string }) => id.split("/")[0] as string;

export async function derivedFrom(id: string, signal: AbortSignal): Promise<string[]> {
  const related = await relatedTo(titleSubject(id), ["product", "asset"], signal);
  return [...new Set(related.map(titleOf))].filter((other) => other !== id);
}

const namedMax = 100; // in one request

/** The titles derived directly from any of these, with repetitions. */
async function derivedFromAny(ids: readonly string[], signal: AbortSignal): Promise<string[]> {
  const found: string[] = [];
  for (const prefix of ["as-", "pd-"]) {
    const waiting = ids.filter((id) => id.startsWith(prefix));
    while (waiting.length > 0) {
      const named = titleSubject(waiting.splice(0, namedMax).join());
      const lists = await Promise.all(["product", "asset"].map((kind) => relatedTo(named, [kind], signal)));
      for (const one of lists.flat()) found.push(titleOf(one));
    }
  }
  return found;
}

/** The titles derived directly or indirectly. */
export async function allDerived(id: string, signal: AbortSignal): Promise<string[]> {
  const seen = new Set([id]);
  for (let level = [id]; level.length > 0;) {
    level = [...new Set(await derivedFromAny(level, signal))].filter((one) => !seen.has(one));
    for (const one of level) seen.add(one);
  }
  return [...seen].slice(1);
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
  const derived = with_products ? await loadEach(named, (id) => allDerived(id, signal), Infinity) : [];
  return { named, derived: [...new Set(derived.flat())].filter((id) => !named.includes(id)) };
}
