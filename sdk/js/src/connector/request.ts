// Sends a request to a connector as to a node.
import { type LedgerNode, NodeProblem } from "../client/node.ts";
import { toHex } from "../crypto/bytes.ts";
import { connectorOrigin } from "../values/connector_origin.ts";
import { LedgerError } from "../values/problem.ts";

interface Target extends Pick<LedgerNode, "url" | "signal"> {
  readonly chainId: Uint8Array;
}

export const noConnector = (url: string) =>
  new LedgerError(
    "E_CONNECT",
    `no valid response from a connector at ${connectorOrigin(url)}; check the address, or ask the provider`,
  );

/** Throws the connector's refusal as a NodeProblem, or E_CONNECT. */
export function atConnector<Answer>(
  { url, chainId, signal }: Target,
  token: string,
  send: (server: LedgerNode) => Promise<Answer>,
): Promise<Answer> {
  // A connector requires the header from a page that was opened from disk.
  const fetchOptions = { headers: { "Circula-Chain": toHex(chainId) } };
  return send({ url: connectorOrigin(url), token, fetchOptions, ...(signal && { signal }) }).catch(
    (fault) => {
      throw fault instanceof LedgerError && !(fault instanceof NodeProblem) ? noConnector(url) : fault;
    },
  );
}
