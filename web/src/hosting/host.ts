// The exchange that hosts the reader's folders, and the SDK's requests to it with the reader's keys.

import { connectorOrigin, type FolderList, type HostClient, publishRevision } from "circula";
import { hasMandates } from "circula/internal";
import { thisNode } from "../api.ts";
import { pageError } from "../components/errors/explain.ts";
import { canSignHere, pinnedChainId } from "../connection.ts";
import { bytesOf } from "../draft/context.ts";
import { unlockedKeys } from "../identity/keys.ts";
import { orUndefined } from "../or_undefined.ts";
import { portalFor } from "../portal/client.ts";
import { fetchSupportingProof, trustedPolicy } from "../proof/check.ts";
import { words } from "./words.ts";

export interface Host {
  /** The origin of its connector. */
  readonly url: string;
  readonly exchange: string;
}

/** Undefined without hosting. Mandates need rules 3, and no organisation can be its own agent. */
export async function findHost(seller: { oid: string; rules: number }): Promise<Host | undefined> {
  const portal = canSignHere && hasMandates(seller.rules) ? await portalFor() : undefined;
  const url = orUndefined(() => connectorOrigin(portal?.hosting ?? ""));
  return url && portal && portal.operator !== seller.oid ? { url, exchange: portal.operator } : undefined;
}

/** Never a site's device key, so that a stolen phone cannot publish. */
export const publishingKey = () =>
  ["cdo", "officer"].flatMap((wanted) => unlockedKeys().filter(({ usage }) => usage === wanted))[0];

function requireKey() {
  const key = publishingKey();
  if (key) return key;
  throw pageError("E_KEY_FILE", words().needsKey);
}

/** `subject` is a product's id or, until there is one, the seller's code. */
export function hostClient({ url }: Host, subject: string, signal?: AbortSignal): HostClient {
  const chainId = bytesOf(pinnedChainId() ?? "");
  return {
    url,
    chainId,
    subject,
    ...(signal && { signal }),
    // Locking erases the seed, so it must not be kept.
    get key() {
      return requireKey().seedFor(chainId);
    },
  };
}

export interface Publishing {
  readonly allowShrink?: boolean;
  readonly allowWithdrawn?: boolean;
  /** By default, the product's newest. */
  readonly version?: number;
}

export async function publish(
  host: Host,
  product: string,
  list: FolderList,
  { version, ...options }: Publishing = {},
) {
  // This renews the trust policy if the voters have changed.
  await fetchSupportingProof(`/v1/proofs/key/${requireKey().key}`);
  const client = Object.assign(hostClient(host, product), version && { version });
  return publishRevision(thisNode(), await trustedPolicy(), client, list, options);
}
