// Finds and reads threads.

import { portalsOf } from "../documents/portals.ts";
import { ifReadable } from "../ledger/queries.ts";
import { askPortal, type Portal, type PortalRequest } from "../portal/client.ts";
import type { Thread, ThreadList } from "../portal/types.ts";

/** The portal that already has the thread, or else the one in which it would start. */
export async function portalOfThread(id: string, signal?: AbortSignal): Promise<Portal> {
  const [first, ...others] = await portalsOf(id);
  for (const portal of id.startsWith("request.") ? [] : others) {
    const about = new URLSearchParams({ about: id.split(".")[0] ?? "" });
    const list = await ifReadable(askPortal<ThreadList>(portal, `/v1/threads?${about}`, { signal }));
    if (list?.threads.some((thread) => thread.id === id)) return portal;
  }
  return first;
}

export const askThread = (portal: Portal, id: string, options: PortalRequest, suffix = "") =>
  askPortal<Thread>(portal, `/v1/threads/${encodeURIComponent(id)}${suffix}`, {
    ...options,
    about: `thread/${id}`,
  });
