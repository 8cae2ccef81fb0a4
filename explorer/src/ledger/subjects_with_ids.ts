import { ask } from "../api.ts";
import type { RelatedSubject } from "../api_types.ts";

/** The limit of GET /v1/subjects. */
const idsMax = 100;

/** Reads public subjects of one kind in batches, and omits those that do not exist. */
export async function subjectsWithIds<Fields>(kind: string, ids: readonly string[], signal?: AbortSignal) {
  const pages: Promise<{ subjects: RelatedSubject<Fields>[] }>[] = [];
  for (let at = 0; at < ids.length; at += idsMax) {
    const batch = ids.slice(at, at + idsMax).map(encodeURIComponent);
    pages.push(ask(`/v1/subjects?prefix=${kind}/&view=1&ids=${batch.join(",")}`, { signal }));
  }
  return (await Promise.all(pages)).flatMap(({ subjects }) => subjects);
}
