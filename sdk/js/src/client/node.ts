// Asks a node by its HTTP API. A request is repeated only by `route`, with a renewed session, or if it is a read that got 429.
// After any other failure the caller decides whether to send the request again.
import type { Code } from "../values/problem.ts";
import { LedgerError } from "../values/problem.ts";
import { checkAmounts } from "./amounts.ts";
import type { Problem } from "./answers.ts";
import { fetchWithRetries } from "./retry.ts";

export interface LedgerNode {
  /** As it was opened: "http://127.0.0.1:8401". */
  url: string;
  /** Of a session: openSession(). */
  token?: string;
  /** May replace `token`. Called before each request, and with `rejected` if the node has refused that token. */
  renew?: (rejected?: string) => Promise<void>;
  /** Opens this session at another node. */
  reopen?: (other: LedgerNode) => Promise<LedgerNode>;
  /** The nodes given to connect(). A proven read tries them in turn, and replaces `url` with the one that is current. */
  urls?: readonly string[];
  /** Sends each request. It may change `url` and send it again, and may abort it by a signal of its own. */
  route?: (node: LedgerNode, send: (signal?: AbortSignal) => Promise<Response>) => Promise<Response>;
  /** Accepts proofs of old state, which no quorum has confirmed. */
  allowStale?: boolean;
  /** Stores each chain's newest checkpoint. By default, it lasts until the process ends. */
  memory?: MemoryStorage;
  signal?: AbortSignal;
  /** By default, requests bypass the cache, omit browser credentials and follow no redirects. */
  fetchOptions?: Pick<RequestInit, "cache" | "credentials" | "headers" | "redirect">;
}

/** The part of `localStorage` that the SDK uses. */
export interface MemoryStorage {
  getItem(name: string): string | null | undefined;
  setItem(name: string, text: string): void;
}

export interface Question {
  method?: "POST" | "DELETE";
  body?: Uint8Array | Blob | object;
  headers?: Readonly<Record<string, string>>;
}

/** Asks for a read that a quorum confirms, unless `node` allows stale state. */
export const confirmed = ({ allowStale }: LedgerNode): Question =>
  allowStale ? {} : { headers: { "Ledger-Min-Seq": "latest" } };

const answerBytesMax = 64 * 1024 * 1024;

/** A node's refusal, with what to do about it. A newer node may name a code that `outcomes` does not have. */
export class NodeProblem extends LedgerError {
  override readonly name = "NodeProblem";
  readonly status: number;
  /** The code in a few words. */
  readonly title: string;
  readonly remedy: string;
  /** The same request may succeed later. */
  readonly retryable: boolean;
  /** The response body. */
  readonly problem: Problem;

  constructor(answer: Problem) {
    super(answer.code as Code, answer.detail || answer.title, answer.fields?.join(", "), answer.message);
    this.status = answer.status;
    this.title = answer.title;
    this.remedy = answer.remedy;
    this.retryable = answer.retryable;
    this.problem = answer;
  }
}

/** The JSON answer to a question about `path`, "/v1/status" for example. Throws NodeProblem, or E_CONNECT. */
export async function ask<Answer>(node: LedgerNode, path: string, question: Question = {}): Promise<Answer> {
  const text = await askText(node, path, question);
  try {
    const answer = JSON.parse(text || "null");
    checkAmounts(answer);
    return answer;
  } catch (fault) {
    throw fault instanceof LedgerError ? fault : unexpected(node, path);
  }
}

export async function askText(node: LedgerNode, path: string, question: Question = {}): Promise<string> {
  const response = await request(node, path, question);
  return reached(node, () => boundedText(response));
}

export async function askBytes(node: LedgerNode, path: string): Promise<Uint8Array> {
  const response = await request(node, path);
  return new Uint8Array(await reached(node, () => response.arrayBuffer()));
}

/** fetch() does not send credentials from a URL, and other errors would quote them. */
export function refuseCredentials(url: string): void {
  if (/\/\/[^/]*@/.test(url) || (url.includes("@") && !(/^https?:/i.test(url) && URL.canParse(url))))
    throw new LedgerError("E_USAGE", "the node's URL contains a user name or password; remove it", "url");
}

/** Returns a 2xx response with its body unread. Any other response becomes the `cause` of the error thrown. */
export async function request(node: LedgerNode, path: string, question: Question = {}): Promise<Response> {
  if (node.renew) await node.renew();
  const { token } = node;
  try {
    return await requestOnce(node, path, question);
  } catch (fault) {
    if (!(fault instanceof NodeProblem && fault.code === "E_SESSION" && node.renew)) throw fault;
    await node.renew(token ?? "");
    if (node.token === token) throw fault;
    return requestOnce(node, path, question);
  }
}

async function requestOnce(node: LedgerNode, path: string, question: Question): Promise<Response> {
  const { method, body } = question;
  refuseCredentials(node.url);
  if (/,\s*https?:/i.test(node.url))
    throw new LedgerError("E_USAGE", `"${node.url}" lists several nodes; choose one with connect()`, "url");
  const bytes = body instanceof Uint8Array ? new Uint8Array(body) : body instanceof Blob ? body : undefined;
  const headers = new Headers(node.fetchOptions?.headers);
  for (const [name, value] of Object.entries(question.headers ?? {})) headers.set(name, value);
  headers.set("Accept", "application/json, */*");
  if (node.token) headers.set("Authorization", `Bearer ${node.token}`);
  if (body) headers.set("Content-Type", bytes ? "application/octet-stream" : "application/json");
  const send = (signal = node.signal) =>
    fetchWithRetries(new URL(path, node.url), {
      method: method ?? "GET",
      body: bytes ?? (body ? JSON.stringify(body) : null),
      redirect: "error",
      credentials: "omit",
      cache: "no-store",
      ...node.fetchOptions,
      headers,
      signal: signal ?? null,
    });
  const response = await reached(node, () => (node.route ? node.route(node, send) : send()));
  if (response.ok) return response;
  const text = await reached(node, () => boundedText(response));
  const fault = problemIn(text) ?? unexpected(node, `${path} with status ${response.status}`);
  fault.cause = response;
  throw fault;
}

async function reached<T>(node: LedgerNode, attempt: () => Promise<T>): Promise<T> {
  try {
    return await attempt();
  } catch (fault) {
    if (fault instanceof LedgerError || node.signal?.aborted) throw fault;
    throw new LedgerError(
      "E_CONNECT",
      `no answer from ${node.url}: check the address, and that the node runs`,
    );
  }
}

async function boundedText(response: Response): Promise<string> {
  const decoder = new TextDecoder();
  const reader = response.body?.getReader();
  let text = "";
  let bytes = 0;
  for (let part = await reader?.read(); part?.value; part = await reader?.read()) {
    bytes += part.value.length;
    if (bytes > answerBytesMax) {
      await reader?.cancel();
      throw new LedgerError("E_LIMIT", `the answer has more than ${answerBytesMax} bytes: ask for less`);
    }
    text += decoder.decode(part.value, { stream: true });
  }
  return text + decoder.decode();
}

function problemIn(text: string): NodeProblem | undefined {
  try {
    const answer = JSON.parse(text);
    return typeof answer?.code === "string" ? new NodeProblem(answer) : undefined;
  } catch {
    return undefined;
  }
}

function unexpected({ url }: LedgerNode, what: string): LedgerError {
  return new LedgerError("E_CONNECT", `${url} answers ${what} as no node does: check the address`);
}
