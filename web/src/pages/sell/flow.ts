import { hasCode } from "../../api.ts";
import { loadTitles } from "../../ledger/holdings.ts";
import { titleSubject } from "../../ledger/names.ts";
import { restrictionOf } from "../../ledger/restriction/load.ts";
import { type Found, findSaved } from "../../selling/portal_copy.ts";
import { loadProgress, loadSeller, newestRequest } from "../../selling/progress.ts";
import { keyOfTitle } from "../../selling/saved.ts";

/** The state of one application: its progress on the ledger, and its saved entries. These can be large, so `known` keeps them. */
export async function loadFlow(
  oid: string,
  id: string | undefined,
  known: Map<string, Found>,
  signal: AbortSignal,
) {
  const seller = await loadSeller(oid, signal);
  if (!id) return { seller };
  try {
    const titles = await loadTitles([encodeURIComponent(id)], signal);
    const [title] = titles;
    const [[progress], restriction, key] = await Promise.all([
      loadProgress(seller, titles, signal),
      restrictionOf(titleSubject(title?.id ?? id)),
      title && keyOfTitle(seller, title, signal),
    ]);
    const found =
      title && key ? (known.get(id) ?? (await findSaved(seller, key, title.id, signal))) : undefined;
    if (found && found.place !== "unknown") known.set(id, found);
    const { saved, place, withheld } = found ?? {};
    return { seller, progress, restriction, request: progress?.request, key, saved, place, withheld };
  } catch (fault) {
    // An application that is still collecting signatures exists only in the inbox.
    const request = newestRequest(seller, id);
    if (request && hasCode(fault, "E_NOT_FOUND")) return { seller, request };
    throw fault;
  }
}

export type Flow = Awaited<ReturnType<typeof loadFlow>>;
