import { language } from "../language.ts";
import { ledgerTime } from "../ledger/queries.ts";
import { inWorker, trustedPolicy } from "../proof/check.ts";
import { isoDay } from "../time.ts";
import { storyProofs } from "./story.ts";

/** The title's extract at the end of a day. Today's is as of the newest final block. */
export async function extractOf(id: string, date: string): Promise<string> {
  const isToday = date === isoDay(await ledgerTime(new AbortController().signal));
  const proofs = await storyProofs(id, isToday ? undefined : date);
  return inWorker("extract", await trustedPolicy(), language(), ...proofs);
}
