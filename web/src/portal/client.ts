// Finds this ledger's portals, and sends requests to them. A portal is optional, and may be down.

import { checkAmounts, request, type Shape } from "circula";
import { ApiProblem, answerTimeoutMs, ask, hasCode, nodeAt, problemOf } from "../api.ts";
import type { Status, Subject, Who } from "../api_types.ts";
import { imported } from "../components/lazy.tsx";
import { isSigningApp, pinnedChainId, portalUrls, usePinnedPortals } from "../connection.ts";
import { useLoaded } from "../loaded.ts";
import { portalSessionToken, renewSession, sessionToken, useSession } from "../session.ts";
import type { Portal, PortalIdentity } from "./types.ts";

export type { Portal };

const identityTimeoutMs = 10_000;
const slowestBytesPerMs = 32;
/** The parts of one page ask in turn, and must not each wait for a portal that is down. */
const failureKeptMs = 500;

/** Caches results for the life of the page, and failures briefly. */
function cached<Value>(load: (key: string) => Promise<Value>): (key?: string) => Promise<Value> {
  const results = new Map<string, Promise<Value>>();
  return (key = "") => {
    const known = results.get(key);
    if (known) return known;
    const result = load(key);
    results.set(key, result);
    result.catch(() => setTimeout(() => results.delete(key), failureKeptMs));
    return result;
  };
}

const nodeStatus = cached(() => ask<Status>("/v1/status"));
const identityAt = cached(fetchIdentity);

/** The portal that serves this page. */
export const sitePortal = () => identityAt(location.origin);

/** Rejects with NO_PORTAL unless a portal responds at this origin. The caller must check its chain. */
export async function fetchIdentity(url: string): Promise<Portal> {
  const signal = AbortSignal.timeout(identityTimeoutMs);
  const identity: PortalIdentity | undefined = await request({ url, signal }, "/v1/portal")
    .then((response) => response.json())
    .catch(() => undefined);
  if (!identity?.operator || !identity.name) throw noPortal();
  return { ...identity, url };
}

/** An entry for each configured portal, which is undefined if it does not respond or serves another chain. */
async function configuredPortals(): Promise<(Portal | undefined)[]> {
  const status = isSigningApp ? undefined : await nodeStatus().catch(() => undefined);
  const chainId = pinnedChainId() ?? status?.chain_id;
  const found = await Promise.all(portalUrls(status).map((url) => identityAt(url).catch(() => undefined)));
  return found.map((portal) => (portal?.chain_id === chainId ? portal : undefined));
}

/** The portals that respond. Never rejects. */
export async function portals(): Promise<Portal[]> {
  return (await configuredPortals()).filter((portal) => portal !== undefined);
}

/** Distinguishes an outage from a ledger without portals. */
export async function isPortalDown(): Promise<boolean> {
  return (await configuredPortals()).includes(undefined);
}

/**
 * The portal of `exchange`, else that of the reader or of its admitting exchange, else the first. Never rejects.
 * There is no fallback while any portal is down: it may be the right one, and another operator must not get its data.
 */
export async function portalFor(exchange?: string): Promise<Portal | undefined> {
  const all = await configuredPortals();
  const runBy = (oid: string | undefined) => all.find((portal) => portal && portal.operator === oid);
  if (all.length < 2 || runBy(exchange)) return runBy(exchange) ?? all[0];
  const isAnyDown = all.includes(undefined);
  if (exchange && isAnyDown) return undefined;
  try {
    const own = sessionToken() ? await readerAndExchange() : [];
    return own.map(runBy).find(Boolean) ?? (isAnyDown ? undefined : all[0]);
  } catch {
    return undefined;
  }
}

async function readerAndExchange(): Promise<(string | undefined)[]> {
  const { oid } = await ask<Who>("/v1/whoami");
  return [oid, (await ask<Subject<Shape<"OrgState">>>(`/v1/subjects/org/${oid}`)).fields.admitted_by];
}

/** Undefined while it loads, too. To tell the cases apart, pass `portalFor` to `useLoaded`. */
export function usePortal(exchange?: string): Portal | undefined {
  const { signIns } = useSession();
  return useLoaded(() => portalFor(exchange), [exchange, signIns, usePinnedPortals()]).value;
}

export interface PortalRequest {
  /** By default POST if there is a body, and otherwise GET. */
  readonly method?: "POST" | "DELETE";
  readonly headers?: Readonly<Record<string, string>>;
  readonly json?: object;
  readonly body?: Uint8Array | Blob;
  readonly signal?: AbortSignal | undefined;
  /** Signs the token with an applicant's key, instead of using the session's. */
  readonly seed?: Uint8Array | undefined;
  /** The key of the subject that the request concerns, or "thread/ID". */
  readonly about?: string | undefined;
}

export async function askPortal<Answer>(
  portal: Portal,
  path: string,
  options?: PortalRequest,
): Promise<Answer> {
  const response = await fetchFromPortal(portal, path, options);
  if (response.status === 204) return undefined as Answer;
  const answer = await response.json().catch(() => {
    throw noPortal();
  });
  checkAmounts(answer);
  return answer;
}

/** Renewing these cannot help, as when the computer's clock is wrong, and a page that polls would do so each time. */
const refusedWhenNew = new Set<string | undefined>();

/** Rejects with the portal's ApiProblem, with NO_PORTAL, or with PORTAL_SESSION if it refuses the reader's token. */
export async function fetchFromPortal(
  portal: Portal,
  path: string,
  options: PortalRequest = {},
): Promise<Response> {
  const { about, headers, signal } = options;
  try {
    return await sendSignedIn(portal, path, options);
  } catch (fault) {
    if (!about || !hasCode(fault, "E_NOT_PARTY")) throw fault;
    const key = about.replace("thread/sh-", "share/sh-").replace("thread/tr-", "title_request/tr-");
    if (key.startsWith("thread/")) throw fault;
    // The operator may be no party. Only the subject's readers know this value, with which it can ask the node about them.
    const { history_root } = await ask<Subject<unknown>>(`/v1/subjects/${key}`, {
      ...(signal && { signal }),
    }).catch(() => Promise.reject(fault));
    return sendSignedIn(portal, path, { ...options, headers: { ...headers, "Circula-Pass": history_root } });
  }
}

async function sendSignedIn(portal: Portal, path: string, options: PortalRequest): Promise<Response> {
  const { seed } = options;
  const token = seed
    ? await (await imported(import("./applicant_token.ts"))).portalToken(portal.url, seed)
    : portalSessionToken(portal.url);
  try {
    return await send(portal, path, token, options);
  } catch (fault) {
    if (seed || !hasCode(fault, "PORTAL_SESSION") || refusedWhenNew.has(token)) throw fault;
    if (token === portalSessionToken(portal.url)) await renewSession();
    const renewed = portalSessionToken(portal.url);
    if (renewed === token) throw fault;
    return send(portal, path, renewed, options).catch((again) => {
      if (renewed && hasCode(again, "PORTAL_SESSION")) refusedWhenNew.add(renewed);
      throw again;
    });
  }
}

async function send(portal: Portal, path: string, token: string | undefined, options: PortalRequest) {
  const { json, signal } = options;
  const bytes =
    options.body instanceof Blob ? new Uint8Array(await options.body.arrayBuffer()) : options.body;
  const body = bytes ?? json;
  const method = options.method ?? (body && "POST");
  // The limit ends with the response's headers, so that a slow download can finish.
  const timeout = new AbortController();
  const size = bytes?.length ?? JSON.stringify(json ?? "").length;
  const timer = setTimeout(() => timeout.abort(), answerTimeoutMs + size / slowestBytesPerMs);
  const node = nodeAt(portal.url, portal.chain_id);
  const headers = new Headers(node.fetchOptions?.headers);
  for (const [name, value] of Object.entries(options.headers ?? {})) headers.set(name, value);
  const server = {
    ...node,
    fetchOptions: { ...node.fetchOptions, headers },
    ...(token && { token }),
    signal: signal ? AbortSignal.any([signal, timeout.signal]) : timeout.signal,
  };
  try {
    return await request(server, path, { ...(method && { method }), ...(body && { body }) });
  } catch (fault) {
    if (signal?.aborted) throw fault;
    const { problem } = portalFault(fault as Error);
    // E_SESSION would offer the sign-in page, which helps only a visitor.
    const isRefused = problem.code === "E_SESSION" && (token || sessionToken());
    throw new ApiProblem(isRefused ? { ...problem, code: "PORTAL_SESSION" } : problem);
  } finally {
    clearTimeout(timer);
  }
}

export function portalFault(fault: Error): ApiProblem {
  const problem = problemOf(fault);
  if (!problem.code.startsWith("E_")) return noPortal();
  // The detail contains the fix. A code's general remedy is written for a node.
  return new ApiProblem(problem.detail ? { ...problem, remedy: "" } : problem);
}

export function noPortal(): ApiProblem {
  return new ApiProblem({
    code: "NO_PORTAL",
    status: 0,
    title: "The portal is unavailable",
    retryable: true,
  });
}
