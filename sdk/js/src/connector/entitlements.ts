import type { Answer, Shape } from "../client/answers.ts";
import { ask, type LedgerNode } from "../client/node.ts";
import { parseSubject } from "./token.ts";

/**
 * The access that each contract, standalone licence or sharing request allows now, as reported by the node. Takes up to
 * 25 full ids, and requires a party's session.
 */
export async function listEntitlements(
  node: LedgerNode,
  ids: readonly string[],
): Promise<Shape<"Entitlement">[]> {
  const keys = ids.map((id) => `${parseSubject(id).kind}/${id}`);
  return (await ask<Answer<"listEntitlements">>(node, `/v1/entitlements?of=${keys.join()}`)).entitlements;
}
