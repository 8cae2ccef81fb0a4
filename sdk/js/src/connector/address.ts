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
import { LedgerError } from "../values/problem.ts";
import type { MessageType } from "../wire/message.ts";
import { parseSubject } from "./token.ts";

/** A listing's contact link or an entry's landing page with this path announces a connector. */
export const connectorPath = "/circula-connector";

const parseUrl = (text: string) => (URL.canParse(text) ? new URL(text) : undefined);

const isLoopback = ({ hostname }: URL) => /^(localhost|127\.0\.0\.1|\[::1\])$/.test(hostname);

const isSecure = (url: URL) => url.protocol === "https:" || (url.protocol === "http:" && isLoopback(url));

/** The origin of a URL or of HOST[:PORT]. Throws E_USAGE unless it uses HTTPS or is on loopback. */
export function connectorOrigin(address: string): string {
  const hasScheme = address.includes("://");
  const url = /[\s@]/.test(address) ? undefined : parseUrl(hasScheme ? address : `http://${address}`);
  // The address is not quoted, because it may contain a password or a token.
  if (!url) throw new LedgerError("E_USAGE", "invalid connector address; use the form https://HOST:PORT");
  if (!hasScheme && !isLoopback(url)) return connectorOrigin(`https://${address}`);
  if (isSecure(url)) return url.origin;
  throw new LedgerError(
    "E_USAGE",
    `the connector at ${url.host} is not on loopback, so it requires https://`,
  );
}

export function originInProcess(name = ""): string | undefined {
  const [, address] = /^connector:([\w.-]+:\d+)$/.exec(name) ?? [];
  return address && parseUrl(`http://${address}`) && connectorOrigin(address);
}

export function originInLink(link = ""): string | undefined {
  const url = parseUrl(link);
  return url?.pathname === connectorPath && isSecure(url) ? url.origin : undefined;
}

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
