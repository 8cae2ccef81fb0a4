// A connector's address. Its host receives the recipient's tokens, so it comes only from proofs or from the user.
import type { LedgerNode } from "../client/node.ts";
import { proveSubject } from "../client/proven_subject.ts";
import { toHex } from "../crypto/bytes.ts";
import {
  CatalogueState,
  ContractState,
  DeliveryStarted,
  ListingDetails,
  ShareState,
} from "../generated/messages.ts";
import { contentAs } from "../proof/subject.ts";
import { originInLink, originInProcess } from "../values/connector_origin.ts";
import { LedgerError } from "../values/problem.ts";
import type { MessageType } from "../wire/message.ts";
import { parseSubject } from "./token.ts";

/**
 * The origin in the contract's newest delivery by a connector, or else in its listing or the request's catalogue entry.
 * Undefined if the ledger has none, as for any standalone licence, or if the node withholds its proof. Requires a
 * party's session. Throws E_PROOF unless every proof verifies against the policy.
 */
export async function findConnector(
  node: LedgerNode,
  policy: string,
  subject: string,
): Promise<string | undefined> {
  const read = async <State extends object>(type: MessageType<State>, kind: string, id?: Uint8Array) => {
    if (!id?.length) return undefined;
    try {
      const { facts } = await proveSubject(node, policy, `${kind}/${toHex(id)}`, { ask: "value" });
      return facts.value && contentAs(type, facts.value.content);
    } catch (fault) {
      if (fault instanceof LedgerError && fault.code === "E_WITHHELD") return undefined;
      throw fault;
    }
  };
  const { kind, id } = parseSubject(subject);
  if (kind === "grant") return undefined;
  if (kind === "share") {
    const request = await read(ShareState, "share", id);
    return originInLink((await read(CatalogueState, "catalogue", request?.catalogue))?.content?.landing_page);
  }
  const { facts } = await proveSubject(node, policy, `contract/${toHex(id)}`, { ask: "history" });
  const delivered = facts.events
    .map(({ content }) => originInProcess(contentAs(DeliveryStarted, content)?.start?.provider_process))
    .findLast(Boolean);
  if (delivered) return delivered;
  const contract = facts.value && contentAs(ContractState, facts.value.content);
  return originInLink((await read(ListingDetails, "listing_details", contract?.listing))?.contact_url);
}
