import { askPortal, portalFor } from "../portal/client.ts";
import type { Application } from "./application.ts";

/** The applications that await the organisation's decision, oldest first. There are none without a portal. */
export async function loadQueue(oid: string, signal: AbortSignal) {
  const portal = await portalFor(oid);
  const answer =
    portal && (await askPortal<{ applications: Application[] }>(portal, "/v1/applications", { signal }));
  return { portal, applications: answer?.applications ?? [] };
}

export const applicantOf = ({ profile, contact }: Application) => profile?.name ?? contact.name;
