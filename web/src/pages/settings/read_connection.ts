import { ask, askText } from "circula";
import { chainIdIn, Fault, parsePolicy } from "circula/internal";
import { ApiProblem, answerTimeoutMs, nodeAt, problemOf } from "../../api.ts";
import type { Status } from "../../api_types.ts";
import { type Connection, connection, pinnedChainId } from "../../connection.ts";
import { InputError, readText } from "../../identity/input.ts";
import { orUndefined } from "../../or_undefined.ts";
import type { Portal } from "../../portal/client.ts";
import { provenPolicy } from "../../proof/check.ts";
import { words } from "./words.ts";

export const maxAddress = 2000;
const maxPolicyBytes = 256 * 1024;
// As in the content security policy, which cannot name IPv6 addresses.
const loopbackHosts = ["localhost", "127.0.0.1"];

/** The origin of an address or pasted link. The scheme is optional. */
export function readOrigin(typed: string): string {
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
  if (orUndefined(() => parsePolicy(policy).logs.length > 0 && chainIdIn(policy), Fault)) return policy;
  throw new InputError("policy", words().badPolicy(file.name));
}

/** Whether the text is an origin that the app may connect to. */
function isUsableOrigin(text: string): boolean {
  return orUndefined(() => readOrigin(text)) === text;
}

export const listedPortals = (status: Status | undefined) => status?.portals?.filter(isUsableOrigin) ?? [];

function nodeFor(url: string, policy: string) {
  return { ...nodeAt(url, chainIdIn(policy)), signal: AbortSignal.timeout(answerTimeoutMs) };
}

/** Rejects unless the node responds, and serves the policy's chain. It can name portals only for a new chain. */
export async function connectToNode(url: string, policy: string): Promise<Connection> {
  const say = words();
  const chainId = chainIdIn(policy);
  const status = await ask<Status | null>(nodeFor(url, policy), "/v1/status").catch((fault) => {
    const problem = problemOf(fault);
    if (problem.code === "E_CHAIN") return null;
    throw problem.code === "NO_ANSWER"
      ? new InputError("address", say.unreachable(url))
      : new ApiProblem(problem);
  });
  if (!status || status.chain_id !== chainId) throw new InputError("policy", say.otherLedger(url));
  const current = chainId === pinnedChainId() ? connection() : undefined;
  return { url, policy, portals: current?.portals ?? listedPortals(status) };
}

/** Uses the portal's node and, unless the user has chosen a file, its trust policy. */
export async function connectThroughPortal(
  portal: Portal,
  chosenPolicy: string | undefined,
): Promise<Connection> {
  const say = words();
  if (chosenPolicy && chainIdIn(chosenPolicy) !== portal.chain_id)
    throw new InputError("policy", say.otherLedger(portal.url));
  const mismatch = new InputError("address", say.portalMismatch(portal.node));
  if (!isUsableOrigin(portal.node)) throw new InputError("address", say.portalNodeUnusable(portal.node));
  if (chainIdIn(portal.policy) !== portal.chain_id) throw mismatch;
  const nodes = [...new Set([portal.node, ...(portal.nodes ?? []).filter(isUsableOrigin)])];
  const { url, portals } = await Promise.any(nodes.map((one) => connectToNode(one, portal.policy))).catch(
    ({ errors: [fault] }) => {
      throw fault instanceof InputError && fault.field === "policy" ? mismatch : fault;
    },
  );
  const policy = chosenPolicy ?? (await policyProvenBy(url, portal.policy));
  if (!policy) {
    // The genesis cannot prove who may restart the chain.
    const { restart } = await ask<Status>(nodeFor(url, portal.policy), "/v1/status");
    throw restart ? new InputError("policy", say.needsPolicyAfterRestart) : mismatch;
  }
  return {
    url: portal.node,
    ...(nodes.length > 1 && { nodes }),
    policy,
    portals: [...new Set([portal.url, ...portals])],
  };
}

/** A policy names its chain only in a comment, so its fingerprint means nothing until the genesis confirms its keys. */
async function policyProvenBy(url: string, policy: string): Promise<string | undefined> {
  const read = (path: string) =>
    askText(nodeFor(url, policy), path).catch((fault) => Promise.reject(new ApiProblem(problemOf(fault))));
  const [genesis, voters] = await Promise.all([read("/v1/genesis"), read("/v1/voters")]);
  return provenPolicy(genesis, voters, policy);
}
