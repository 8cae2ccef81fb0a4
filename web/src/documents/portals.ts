// Selects the portal for an object's documents and threads.

import { ifReadable, subjectFields } from "../ledger/queries.ts";
import { subjectKey } from "../ledger/subject_address.ts";
import { isPortalDown, type Portal, portalFor, portals } from "../portal/client.ts";
import { fault } from "./fault.ts";
import { words } from "./words.ts";

/** The first listing, order, contract, dispute or settlement in a subject key, a thread id or a record's JSON. */
async function exchangeIn(text: string): Promise<string | undefined> {
  const [id] =
    /\b((ls|or|ct|dp|ev)-[0-9a-z]{26}|(listing|order|contract|dispute|event)\/[0-9a-f]{32})\b/.exec(text) ??
    [];
  return (
    (id && (await ifReadable(subjectFields<{ exchange?: string }>(subjectKey(id))))?.exchange) || undefined
  );
}

/**
 * The portals that may have the documents or threads of `about`, starting with the one to write to. A deal has one, its
 * exchange's. Anything else is at its writer's, which the reader does not know. Rejects during an outage.
 */
export async function portalsOf(about: string, exchange?: string): Promise<[Portal, ...Portal[]]> {
  const [all, isDown] = await Promise.all([portals(), isPortalDown()]);
  const operator = all.length > 1 || isDown ? (exchange ?? (await exchangeIn(about))) : undefined;
  const first = await portalFor(operator);
  if (!first) throw fault("PORTAL_DOWN", words().portalDown);
  return first.operator === operator ? [first] : [first, ...all.filter(({ url }) => url !== first.url)];
}
