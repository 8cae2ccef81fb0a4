import type { Shape } from "circula";
import { hasCode } from "../../api.ts";
import { isProduct, loadTitles } from "../../ledger/holdings.ts";
import { titleSubject } from "../../ledger/names.ts";
import { subjectFields } from "../../ledger/queries.ts";
import { restrictionOf } from "../../ledger/restriction/load.ts";
import { loadProgress, loadSeller, newestRequest } from "../../selling/progress.ts";
import { loadSaved, savedKey } from "../../selling/saved.ts";

/** The state of one application: its progress on the ledger, and its entries in this browser. */
export async function loadFlow(oid: string, id: string | undefined, signal: AbortSignal) {
  const seller = await loadSeller(oid, signal);
  if (!id) return { seller };
  try {
    const titles = await loadTitles([encodeURIComponent(id)], signal);
    const subject = titleSubject(titles[0]?.id ?? id);
    const [[progress], restriction, registered] = await Promise.all([
      loadProgress(seller, titles, signal),
      restrictionOf(subject),
      isProduct(id) ? subjectFields<Shape<"ProductVersionState">>(`${subject}/1`, signal) : titles[0]?.fields,
    ]);
    const key = savedKey(seller, registered?.description);
    return { seller, progress, restriction, request: progress?.request, key, saved: await loadSaved(key) };
  } catch (fault) {
    // An application that is still collecting signatures exists only in the inbox.
    const request = newestRequest(seller, id);
    if (request && hasCode(fault, "E_NOT_FOUND")) return { seller, request };
    throw fault;
  }
}

export type Flow = Awaited<ReturnType<typeof loadFlow>>;
