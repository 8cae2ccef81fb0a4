import { ask, Fault, parsePolicy } from "circula";
import { ApiProblem, answerTimeoutMs, nodeAt, problemOf } from "../../api.ts";
import type { Status } from "../../api_types.ts";
import { type Connection, chainIdIn } from "../../connection.ts";
import { InputError, readText } from "../../identity/input.ts";
import { words } from "./words.ts";

const maxPolicyBytes = 256 * 1024;
// As in the content security policy, which cannot name IPv6 addresses.
const loopbackHosts = ["localhost", "127.0.0.1"];

/** The origin of an address or pasted link. The scheme is optional. */
export function readNodeAddress(typed: string): string {
  const text = typed.normalize("NFKC").trim();
  const scheme = loopbackHosts.includes(text.replace(/[:/].*/, "")) ? "http" : "https";
  const whole = text.includes("://") ? text : `${scheme}://${text}`;
  const url = URL.canParse(whole) && !/\s/.test(text) ? new URL(whole) : undefined;
  if (!url || url.username || url.password) throw new InputError("address", words().badAddress);
  if (url.protocol !== "https:" && !(url.protocol === "http:" && loopbackHosts.includes(url.hostname)))
    throw new InputError("address", words().needsHttps);
  return url.origin;
}

export async function readPolicy(file: File): Promise<string> {
  const policy = `${(await readText(file, maxPolicyBytes))?.trim() ?? ""}\n`.replaceAll(/[ \t]+$/gm, "");
  try {
    if (parsePolicy(policy).logs.length > 0 && chainIdIn(policy)) return policy;
  } catch (fault) {
    if (!(fault instanceof Fault)) throw fault;
  }
  throw new InputError("policy", words().badPolicy(file.name));
}

/** Rejects unless the node responds, and serves the policy's chain. */
export async function checkConnection({ url, policy }: Connection): Promise<void> {
  const say = words();
  const chainId = chainIdIn(policy);
  const node = { ...nodeAt(url, chainId), signal: AbortSignal.timeout(answerTimeoutMs) };
  const status = await ask<Status | null>(node, "/v1/status").catch((fault) => {
    const problem = problemOf(fault);
    if (problem.code === "E_CHAIN") return null;
    throw problem.code === "NO_ANSWER"
      ? new InputError("address", say.unreachable(url))
      : new ApiProblem(problem);
  });
  if (status?.chain_id !== chainId) throw new InputError("policy", say.otherLedger(url));
}
