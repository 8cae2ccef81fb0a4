import type { Answer } from "circula";
import { ask } from "../api.ts";

/** In milliseconds. */
export async function ledgerTime(signal: AbortSignal): Promise<number> {
  return Number((await ask<Answer<"getClock">>("/v1/clock", { signal })).ledger_time_ms);
}
