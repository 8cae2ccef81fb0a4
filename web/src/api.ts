// Binds the SDK's client to the web UI's node, and converts its errors for display.

import { checkAmounts, LedgerError, type LedgerNode, NodeProblem, NotCurrent, request } from "circula";
import type { ProblemDetails } from "./api_types.ts";
import { nodeUrl, nodeUrls, pinnedChainId } from "./connection.ts";
import { throughReadyNode } from "./failover.ts";
import { allowsStale, noteResponse } from "./page_currency.ts";
import { expireSession, renewSession, sessionToken } from "./session.ts";

export const answerTimeoutMs = 30_000;
// Browser defaults, which a proxy with its own login needs. The cache is bypassed, because it may hold the
// responses of a former chain at this address.
const fetchOptions = { credentials: "same-origin", redirect: "follow", cache: "no-store" } as const;
const noAnswer = { code: "NO_ANSWER", status: 0, title: "The node does not answer", retryable: true };
const notCurrent = { code: "NOT_CURRENT", status: 0, title: "The node is not current", retryable: true };
export const invalidProof = { code: "INVALID_PROOF", status: 0, title: "The node's proof is invalid" };

/** The node refused, or did not answer. */
export class ApiProblem extends Error {
  override readonly name = "ApiProblem";
  readonly problem: ProblemDetails;

  constructor(problem: ProblemDetails) {
    super(problem.detail ?? problem.title);
    this.problem = problem;
  }
}

interface Options {
  readonly method?: "DELETE";
  readonly signal?: AbortSignal | undefined;
}

export const hasCode = (fault: unknown, code: string) =>
  fault instanceof ApiProblem && fault.problem.code === code;

/** A node without a session. The signing app must name the chain to be admitted, and sends no cookies. */
export function nodeAt(url: string, chainId: string | undefined): LedgerNode {
  // Other cache modes would also bypass the cache of CORS preflights.
  return chainId
    ? { url, fetchOptions: { cache: "default", headers: { "Circula-Chain": chainId } } }
    : { url, fetchOptions };
}

/** For submissions, which need no session and must not fail when one expires. */
export function anonymousNode(signal?: AbortSignal): LedgerNode {
  return {
    ...nodeAt(nodeUrl(), pinnedChainId()),
    ...(signal && { signal }),
    ...(nodeUrls().length > 1 && { route: throughReadyNode }),
  };
}

/** Call it for each operation: the token changes when the session is renewed. */
export function thisNode(signal?: AbortSignal): LedgerNode {
  const token = sessionToken();
  const node: LedgerNode = {
    ...anonymousNode(signal),
    ...(token && { token }),
    allowStale: allowsStale(),
    memory: localStorage,
    // Without an unlocked key, the page continues as a visitor's, and its header shows that.
    async renew(rejected) {
      if (rejected === undefined) return;
      if (rejected === (sessionToken() ?? "")) await renewSession();
      expireSession(rejected);
      const current = sessionToken();
      if (current) node.token = current;
      else delete node.token;
    },
  };
  return node;
}

/** Loads, by their signals, in which a rule fault hid some tasks or duties. */
export const incompleteLoads = new WeakSet<AbortSignal>();

/** The answer as JSON; its type is what docs/reference/api.md says about the path. */
export async function ask<Answer>(path: string, options: Options = {}): Promise<Answer> {
  const answer = await (options.method ? fetchJson(path, options) : sharedRead(path, options.signal));
  if (answer?.incomplete === true && options.signal) incompleteLoads.add(options.signal);
  return answer;
}

async function fetchJson(path: string, options: Options) {
  const response = await send(path, options);
  if (response.status === 204) return undefined;
  const answer = await response.json().catch(() => {
    throw new ApiProblem(notTheNode(response));
  });
  checkAmounts(answer);
  return answer;
}

/** By session and path, until the next microtask, so that no reader gets a response older than its question. */
const reads = new Map<string, ReturnType<typeof startRead>>();

function startRead(key: string, path: string) {
  queueMicrotask(() => reads.delete(key));
  const stop = new AbortController();
  return { stop, readers: 0, answer: fetchJson(path, { signal: stop.signal }) };
}

/** Components that mount together share one request, which is aborted once all of them have left. */
async function sharedRead(path: string, signal: AbortSignal | undefined) {
  signal?.throwIfAborted();
  const key = `${sessionToken()} ${path}`;
  const pending = reads.get(key);
  const read = pending?.readers ? pending : startRead(key, path);
  reads.set(key, read);
  read.readers += 1;
  const leave = () => --read.readers === 0 && read.stop.abort(signal?.reason);
  signal?.addEventListener("abort", leave);
  const answer = await read.answer.finally(() => signal?.removeEventListener("abort", leave));
  signal?.throwIfAborted();
  return read.readers > 1 ? structuredClone(answer) : answer;
}

/** The answer as it came. For a proof, use proof/check.ts. */
export async function askForText(path: string, options: Options = {}): Promise<string> {
  return (await send(path, options)).text();
}

export async function askForBytes(path: string): Promise<Uint8Array> {
  return new Uint8Array(await (await send(path, {})).arrayBuffer());
}

async function send(path: string, { signal, ...question }: Options): Promise<Response> {
  const timeout = AbortSignal.timeout(answerTimeoutMs);
  const node = thisNode(signal ? AbortSignal.any([signal, timeout]) : timeout);
  const response = await request(node, path, question).catch((fault) => {
    throw signal?.aborted ? fault : new ApiProblem(problemOf(fault));
  });
  noteResponse(response);
  return response;
}

/** Converts an error of the SDK's client. */
export function problemOf(fault: Error): ProblemDetails {
  if (fault instanceof NotCurrent) return notCurrent;
  if (fault instanceof LedgerError && fault.code === "E_PROOF" && !fault.cause) return invalidProof;
  if (!(fault.cause instanceof Response)) return noAnswer;
  const isProblem = fault.cause.headers.get("Content-Type")?.startsWith("application/problem+json");
  return isProblem && fault instanceof NodeProblem ? fault.problem : notTheNode(fault.cause);
}

/** A proxy or a portal on the way has answered, in a form of its own. */
function notTheNode({ status, statusText }: Response): ProblemDetails {
  return { code: "NOT_THE_NODE", status, title: `${status} ${statusText}`.trim(), retryable: status >= 500 };
}
