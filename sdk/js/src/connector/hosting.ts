// A seller's requests to the connector that hosts its folders (docs/reference/folders.md, "Hosting").
import { nowSeconds, signJwt, validity } from "../client/jwt.ts";
import { ask, type LedgerNode, type Question } from "../client/node.ts";
import { toHex } from "../crypto/bytes.ts";
import { publicKey, type SigningKey } from "../records/signer.ts";
import { connectorOrigin } from "../values/connector_origin.ts";
import { LedgerError } from "../values/problem.ts";
import { areCounts, type DataFolder, isRevision } from "./client.ts";
import { formatSums, hiddenPaths } from "./folder_list.ts";
import type { FolderList } from "./local_folder.ts";
import { atConnector, noConnector } from "./request.ts";
import { isCount, publisherOf, readStatement, signStatement } from "./statement.ts";

export interface HostClient extends Pick<LedgerNode, "url" | "signal"> {
  readonly chainId: Uint8Array;
  /** The product's full id, or the seller's code while there is no product. */
  readonly subject: string;
  /** By default, the product's newest version. */
  readonly version?: number;
  /** An officer or CDO key, or the system key that the newest revision names. It is read for each signature. */
  readonly key: SigningKey;
}

/** As reported by the host, unverified. */
export interface Hosting {
  readonly quotaBytes: number;
  readonly usedBytes: number;
  /** Among those, the uploads that no revision uses. */
  readonly unusedBytes: number;
  /** The newest 100 that are neither pruned nor withdrawn, newest first. */
  readonly revisions: readonly HostedRevision[];
  readonly newest?: HostedRevision;
}

type HostedRevision = Readonly<Record<"n" | "timeS" | "files" | "bytes", number>>;

interface HostState {
  readonly quota_bytes: number;
  readonly used_bytes: number;
  readonly time_s: number | string;
  readonly version?: number;
  readonly statement?: string;
  readonly unused_bytes?: number;
  readonly revisions?: DataFolder["revisions"];
  readonly withdrawn?: readonly number[];
}

const tokenSeconds = 3600;
const renewalSeconds = 3000;
/** Enough for a part of an upload at 16 kB per second. */
const answerMs = 300_000;

/** Requests share a token, because an upload makes thousands, and a page may lock its key meanwhile. */
export function hostRequests(client: HostClient) {
  const { url, chainId, subject, version, signal } = client;
  let token: Promise<string> | undefined;
  let renewS = 0;

  async function send<Answer>(path: string, question?: Question): Promise<Partial<Answer>> {
    if (!token || nowSeconds() >= renewS) {
      const claims = { aud: toHex(chainId), sub: subject, scope: "publish", host: connectorOrigin(url) };
      token = signJwt(
        "circula-access+jwt",
        { ...claims, ...validity(tokenSeconds, tokenSeconds) },
        client.key,
      );
      renewS = nowSeconds() + renewalSeconds;
    }
    const timeout = AbortSignal.timeout(answerMs);
    const target = { url, chainId, signal: signal ? AbortSignal.any([signal, timeout]) : timeout };
    const answer = await atConnector(target, await token, (at) =>
      ask<Answer | null>(at, path, question),
    ).catch((fault) => Promise.reject(timeout.aborted ? noConnector(url) : fault));
    return answer ?? {};
  }

  /** Must precede a large request, which the host accepts only from a key that it has admitted recently. */
  async function state() {
    const answer = await send<HostState>(`/v1/revisions${version ? `?version=${version}` : ""}`);
    const figures = {
      quotaBytes: Number(answer.quota_bytes),
      usedBytes: Number(answer.used_bytes),
      unusedBytes: Number(answer.unused_bytes ?? 0),
      timeS: Number(answer.time_s),
      version: version ?? answer.version ?? 0,
    };
    const { revisions = [], withdrawn = [] } = answer;
    const areLists = areCounts(withdrawn) && Array.isArray(revisions) && revisions.every(isRevision);
    if (!areLists || !Object.values(figures).every(isCount)) throw noConnector(url);
    const newest = answer.statement ? readStatement(String(answer.statement), chainId) : undefined;
    return { ...figures, newest, revisions, withdrawn };
  }

  return { send, state };
}

/** The seller's use of its quota, and the product's newest revision. */
export async function fetchHosting(client: HostClient): Promise<Hosting> {
  const { quotaBytes, usedBytes, unusedBytes, ...state } = await hostRequests(client).state();
  const revisions = state.revisions.map(({ n, time_s, files, size_bytes }) => ({
    n,
    timeS: Number(time_s),
    files,
    bytes: Number(size_bytes),
  }));
  // A host of release 0.5.0 sends only the statement.
  const signed = state.newest && !state.withdrawn.includes(state.newest.n) ? state.newest : undefined;
  const newest = signed
    ? { n: signed.n, timeS: signed.iat, files: signed.files, bytes: signed.bytes }
    : revisions[0];
  return { quotaBytes, usedBytes, unusedBytes, revisions, ...(newest && { newest }) };
}

/** Deletes one revision, or all that have a path, and returns their numbers. With `dryRun`, it only finds them. */
export async function withdrawRevisions(
  client: HostClient,
  which: { revision: number } | { path: string },
  { dryRun = false } = {},
): Promise<number[]> {
  const query = `dry_run=${Number(dryRun)}${client.version ? `&version=${client.version}` : ""}`;
  const { revisions } = await hostRequests(client).send<{ revisions: unknown }>(`/v1/withdrawals?${query}`, {
    method: "POST",
    body: which,
  });
  if (areCounts(revisions)) return revisions;
  throw noConnector(client.url);
}

/** Deletes all of the seller's uploads that no revision uses. */
export async function deleteUploads(client: HostClient): Promise<void> {
  await hostRequests(client).send("/v1/uploads", { method: "DELETE" });
}

/**
 * Signs the next revision of a product, whose files are uploaded. Unchanged data creates none. Losing over half of the
 * files or bytes is refused without `allowShrink`, and repeating a withdrawn revision without `allowWithdrawn`. The option
 * is then the error's `field`.
 */
export async function publishRevision(
  node: LedgerNode,
  policy: string,
  client: HostClient,
  { files, bytes, digest }: FolderList,
  { allowShrink = false, allowWithdrawn = false } = {},
): Promise<{ n: number; isNew: boolean }> {
  const { send, state } = hostRequests(client);
  const { newest, version, timeS, withdrawn } = await state();
  if (newest) {
    // The new statement commits to the previous one, so a host must not be able to supply its own.
    const own = toHex(publicKey(client.key));
    const owners = newest.key === own ? [] : [newest.key, own].map((key) => publisherOf(node, policy, key));
    const [signer, seller] = await Promise.all(owners);
    if (signer !== seller || newest.sub !== client.subject || newest.version !== version)
      throw new LedgerError(
        "E_PROOF",
        `your organisation did not sign the host's revision ${newest.n} for this product version; tell the exchange`,
      );
    const isWithdrawn = withdrawn.includes(newest.n);
    if (newest.sums === digest && !isWithdrawn) return { n: newest.n, isNew: false };
    if (newest.sums === digest && !allowWithdrawn)
      throw new LedgerError(
        "E_STATE",
        `revision ${newest.n} had the same files, and was withdrawn; correct the folder, or set this option`,
        "allowWithdrawn",
      );
    if (!allowShrink && !isWithdrawn && (files.length * 2 < newest.files || bytes * 2 < newest.bytes))
      throw new LedgerError(
        "E_LIMIT",
        `the folder has lost over half of the ${newest.files} files or ${newest.bytes} bytes of revision ${newest.n}; check the export, or set this option`,
        "allowShrink",
      );
  }
  const claims = {
    aud: toHex(client.chainId),
    sub: client.subject,
    version,
    n: (newest?.n ?? 0) + 1,
    previous: newest?.digest,
    sums: digest,
    files: files.length,
    bytes,
    iat: Math.max(timeS, newest?.iat ?? 0),
    publisher: newest?.publisher,
    hidden: hiddenPaths(files).length || undefined,
  };
  const body = { statement: await signStatement(claims, client.key), sums: formatSums(files) };
  const { revision } = await send<{ revision: number }>("/v1/revisions", { method: "POST", body });
  if (revision !== claims.n) throw noConnector(client.url);
  return { n: revision, isNew: true };
}
