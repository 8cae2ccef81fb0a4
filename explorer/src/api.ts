// Asks the node that served the pages.

import { fetchWithRetries } from "circula";
import type { ProblemDetails } from "./api_types.ts";
import { sessionToken } from "./session.ts";

const answerTimeoutMs = 30_000;

/** The node refused, or did not answer. */
export class ApiProblem extends Error {
  override readonly name = "ApiProblem";
  readonly problem: ProblemDetails;

  constructor(problem: ProblemDetails) {
    super(problem.detail ?? problem.title);
    this.problem = problem;
  }
}

interface Request {
  readonly method?: "GET" | "POST" | "DELETE";
  readonly json?: unknown;
  readonly signal?: AbortSignal | undefined;
}

/** The answer as JSON; its type is what docs/reference/api.md says about the path. */
export async function ask<Answer>(path: string, request: Request = {}): Promise<Answer> {
  const response = await send(path, request);
  if (response.status === 204) return undefined as Answer;
  return response.json().catch(() => {
    throw new ApiProblem(notTheNode(response));
  });
}

/** The answer as it came: proofs must be kept to the byte. */
export async function askForText(path: string, request: Request = {}): Promise<string> {
  return (await send(path, request)).text();
}

export async function askForBytes(path: string): Promise<Uint8Array> {
  return new Uint8Array(await (await send(path, {})).arrayBuffer());
}

async function send(path: string, { method = "GET", json, signal }: Request): Promise<Response> {
  const headers = new Headers();
  const token = sessionToken();
  if (token) headers.set("Authorization", `Bearer ${token}`);
  if (json !== undefined) headers.set("Content-Type", "application/json");

  const timeout = AbortSignal.timeout(answerTimeoutMs);
  let response: Response;
  try {
    response = await fetchWithRetries(path, {
      method,
      headers,
      // Up to 0.2.0, nodes marked responses as immutable; those may belong to a former chain at this address.
      cache: "no-cache",
      body: json === undefined ? null : JSON.stringify(json),
      signal: signal ? AbortSignal.any([signal, timeout]) : timeout,
    });
  } catch (fault) {
    if (signal?.aborted) throw fault;
    throw new ApiProblem({
      code: "NO_ANSWER",
      status: 0,
      title: "The node does not answer",
      retryable: true,
    });
  }
  if (!response.ok) throw new ApiProblem(await problemOf(response));
  return response;
}

async function problemOf(response: Response): Promise<ProblemDetails> {
  if (response.headers.get("Content-Type")?.startsWith("application/problem+json")) {
    return (await response.json()) as ProblemDetails;
  }
  return notTheNode(response);
}

/** A proxy or a portal on the way has answered, in a form of its own. */
function notTheNode({ status, statusText }: Response): ProblemDetails {
  return { code: "NOT_THE_NODE", status, title: `${status} ${statusText}`.trim(), retryable: status >= 500 };
}
