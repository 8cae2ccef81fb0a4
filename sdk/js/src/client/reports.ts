// Reports that the node computes as of one height. They require a session, and no proof covers them.
import type { Answer, Query } from "./answers.ts";
import { ask, confirmed, type LedgerNode } from "./node.ts";

/** Summarises the members, trades, income and funds that the session may read. */
export function marketReport(node: LedgerNode): Promise<Answer<"getMarketReport">> {
  return ask(node, "/v1/reports/market", confirmed(node));
}

/** Reports an exchange's sales and refunds by seller. `to` is exclusive. */
export function taxReport(node: LedgerNode, query: Query<"getTaxReport">): Promise<Answer<"getTaxReport">> {
  const given = Object.entries(query).filter(([, value]) => value !== undefined);
  return ask(node, `/v1/reports/tax?${new URLSearchParams(given)}`, confirmed(node));
}
