// Finds the API keys that stop working when signing keys are revoked.

import { type ConnectorClient, findConnector, listKeys, type NamedKey, type Shape } from "circula";
import { answerTimeoutMs, thisNode } from "../../../api.ts";
import type { AnyLicence } from "../../../ledger/deal/licence.ts";
import { itemsMax, loadEach } from "../../../ledger/load_each.ts";
import { relatedTo } from "../../../ledger/queries.ts";
import { trustedPolicy } from "../../../proof/check.ts";

export interface Finding {
  /** The contract, standalone licence or sharing request. */
  readonly subject: string;
  /** The id of the product or asset. A sharing request has none. */
  readonly title?: string | undefined;
  readonly url?: string | undefined;
  /** Undefined if they could not be listed. */
  readonly keys?: readonly NamedKey[];
}

type Access = Omit<AnyLicence, "status"> & Pick<Shape<"ShareState">, "receiver" | "status">;

/** `signer` only authorises the requests. */
export async function findApiKeys(
  oid: string,
  revoked: readonly string[],
  signer: Pick<ConnectorClient, "chainId" | "key">,
  signal: AbortSignal,
) {
  const all = await relatedTo<Access>(`org/${oid}`, ["licence", "grant", "share"], signal);
  const deals = all.filter(({ fields, standing = "" }) =>
    fields.receiver === oid
      ? ["granted", "suspended"].includes(fields.status ?? "")
      : fields.licensee === oid && !["expired", "terminated"].includes(standing),
  );
  const silent = new Set<string>();
  const findings = await loadEach(deals, async ({ id, fields }): Promise<Finding> => {
    const deal = { subject: fields.contract || id, title: fields.product ?? fields.subject };
    const timeout = AbortSignal.timeout(answerTimeoutMs);
    let url: string | undefined;
    try {
      url = await findConnector(thisNode(signal), await trustedPolicy(), deal.subject);
      if (url && silent.has(url)) return { ...deal, url };
      const listed = url
        ? await listKeys({ ...signer, ...deal, url, signal: AbortSignal.any([signal, timeout]) })
        : [];
      // A key of an early release has no recorded signer, and may be this person's.
      return { ...deal, url, keys: listed.filter((one) => !one.signer || revoked.includes(one.signer)) };
    } catch {
      if (url && timeout.aborted) silent.add(url);
      return { ...deal, url };
    }
  });
  return { findings, unchecked: Math.max(deals.length - itemsMax, 0) };
}
