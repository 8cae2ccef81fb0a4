// What the ledger proves about the folder that a contract, a standalone licence or a sharing request reads.
import type { LedgerNode } from "../client/node.ts";
import { proveSubject } from "../client/proven_subject.ts";
import { toHex } from "../crypto/bytes.ts";
import { DeliveryCompleted, GrantState, LicenceState, ShareState } from "../generated/messages.ts";
import { contentAs } from "../proof/subject.ts";
import { LedgerError } from "../values/problem.ts";
import type { MessageType } from "../wire/message.ts";
import { parseSubject } from "./token.ts";

export interface SoldFolder {
  readonly seller: string;
  /** The id of the product, asset or catalogue entry. */
  readonly title: Uint8Array;
  /** Only a contract fixes the product version. */
  readonly version?: number;
  /** The digests of its completed deliveries, in hex. */
  readonly recorded: readonly string[];
}

export async function proveSoldFolder(
  node: LedgerNode,
  policy: string,
  subject: string,
): Promise<SoldFolder> {
  const { kind, id } = parseSubject(subject);
  const read = async <State extends object>(type: MessageType<State>, prefix: string) => {
    const { value } = (await proveSubject(node, policy, `${prefix}/${toHex(id)}`, { ask: "value" })).facts;
    const state = value && contentAs(type, value.content);
    if (state) return state;
    throw new LedgerError("E_NOT_FOUND", `the ledger has no ${prefix} for ${subject}; check the id`);
  };
  if (kind === "grant") {
    const grant = await read(GrantState, kind);
    return { seller: grant.licensor, title: grant.subject, recorded: [] };
  }
  if (kind === "share") {
    const share = await read(ShareState, kind);
    return { seller: share.provider, title: share.catalogue, recorded: [] };
  }
  const [licence, { facts }] = await Promise.all([
    read(LicenceState, "licence"),
    proveSubject(node, policy, `contract/${toHex(id)}`, { ask: "history" }),
  ]);
  const recorded = facts.events.flatMap(({ content }) => {
    const digest = contentAs(DeliveryCompleted, content)?.complete?.content?.digest;
    return digest ? toHex(digest) : [];
  });
  return { seller: licence.licensor, title: licence.product, version: licence.product_version, recorded };
}
