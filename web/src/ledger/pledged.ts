// The public list of a title's open pledges.

import type { Shape } from "circula";
import { hasPledges } from "circula/internal";
import { type History, historyOf, until } from "./history.ts";
import { rulesInForce } from "./queries.ts";

export type PledgedShare = Required<Shape<"PledgedShare">>;
export type PledgeHistory = History<{ readonly pledges?: readonly PledgedShare[] }>;

/** Takes the key of an asset or product. Undefined before rules 3; an empty history can be proven too. */
export async function pledgeHistory(
  titleKey: string,
  signal: AbortSignal,
): Promise<PledgeHistory | undefined> {
  if (!hasPledges(await rulesInForce(signal))) return undefined;
  const subject = `pledged/${titleKey.split("/")[1]}`;
  const history: PledgeHistory | undefined = await historyOf(subject, signal);
  return { subject, rows: history?.rows ?? [] };
}

export const pledgesAt = (history: PledgeHistory | undefined, ms = Number.POSITIVE_INFINITY) =>
  until(history, ms).at(-1)?.fields.pledges ?? [];
