import { attestedId, relatedAttestations } from "../ledger/assessments/reports.ts";
import { loadThreadLists } from "../messages/unread.ts";

/** An assessor's threads about titles, except those that it has read and reported on. */
export async function loadRequests(oid: string, signal: AbortSignal) {
  const [reports, lists] = await Promise.all([
    relatedAttestations(`org/${oid}`, signal),
    loadThreadLists(signal),
  ]);
  return lists
    .flatMap(({ threads }) => threads)
    .filter(({ id }) => /^(as|pd)-/.test(id) && id.endsWith(`.${oid}`))
    .map((thread) => ({ ...thread, title: thread.id.split(".")[0] ?? "" }))
    .filter(({ title, unread }) => unread > 0 || !reports.some((report) => attestedId(report) === title));
}
