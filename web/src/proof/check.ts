// Fetches proofs, and checks them against the pinned trust policy. Served pages pin the first policy that they see. When
// the voters change, the node must prove from genesis that the pinned voters led to the new ones.

import { LedgerError, NotCurrent } from "circula";
import { chainIdIn } from "circula/internal";
import { to } from "../address.ts";
import { ApiProblem, answerTimeoutMs, askForText, invalidProof, problemOf, thisNode } from "../api.ts";
import { imported } from "../components/lazy.tsx";
import { isSigningApp, pinnedPolicy, pinPolicy } from "../connection.ts";
import { language } from "../language.ts";
import { reportFailure } from "../page_currency.ts";
import type { Checked } from "./checked.ts";
import type { Job, JobReply, Jobs } from "./worker.ts";
import ProofWorker from "./worker.ts?worker";

/** Checking this much blocks the page only briefly, whereas the worker first loads its own copy of the SDK. */
const maxLengthInPage = 20_000;

const loadCheckFile = async () => (await import("./checked.ts")).checkFile;

export interface FetchedProof {
  /** To the byte, as verifiers require. */
  readonly file: string;
  readonly checked: Checked;
}

/**
 * A proof that the page's content rests on. Unless it is current, this rejects and the shell replaces the page with the
 * reason. An invalid proof, or one of something else, is returned unverified, so that the page can show its steps.
 */
export const fetchProof = (path: string, signal?: AbortSignal, check = checkProof) =>
  readProof(path, signal, check).catch((fault) => failProof(fault, signal, { hidesPage: true }));

/** The same for a proof that a download or a review needs. A stale node leaves the page in place. */
export const fetchSupportingProof = (path: string, signal?: AbortSignal) =>
  readProof(path, signal, checkProof).catch((fault) => failProof(fault, signal, { hidesPage: false }));

/** The text of a supporting proof. Rejects unless it verifies. */
export async function proofFile(path: string, signal?: AbortSignal): Promise<string> {
  const { file, checked } = await fetchSupportingProof(path, signal);
  if (checked.verified) return file;
  throw new ApiProblem(invalidProof);
}

/** For a page without proofs of its own, whose node reports that it is stale. A brief election is no failure. */
export async function confirmCurrent(signal: AbortSignal): Promise<void> {
  await readProof("/v1/proofs/config/chain", signal, checkProof).catch((fault) => {
    if (fault instanceof NotCurrent && !signal.aborted) reportFailure(fault, { lacksProof: false });
  });
}

async function readProof(
  path: string,
  signal: AbortSignal | undefined,
  check: (file: string) => Promise<Checked>,
): Promise<FetchedProof> {
  // Each request has its own time limit, because checking a long history between two of them is slow.
  const node = Object.defineProperty(thisNode(), "signal", {
    get: () => AbortSignal.any([AbortSignal.timeout(answerTimeoutMs), ...(signal ? [signal] : [])]),
    enumerable: true,
  });
  void loadCheckFile().catch(() => undefined); // loads while the node responds
  const [{ answersPath, readCurrentProof }, policy] = await Promise.all([
    imported(import("./read_current.ts")),
    trustedPolicy(),
  ]);
  const { file, checked } = await readCurrentProof(node, policy, path, async (text) => {
    const found = await check(text);
    return { file: text, checked: found, position: found.position };
  });
  if (!checked.position || answersPath(checked.position, path)) return { file, checked };
  const { kind, steps, shows, doesNotShow } = checked;
  return { file, checked: { kind, steps, shows, doesNotShow, verified: false, contradicts: true } };
}

/** Converts an error of a proven read. A restart always hides the page, because only there can it be accepted. */
export function failProof(fault: unknown, signal: AbortSignal | undefined, { hidesPage = true } = {}): never {
  if (signal?.aborted || !(fault instanceof LedgerError)) throw fault;
  if (fault instanceof NotCurrent && (hidesPage || fault.reason === "restarted"))
    reportFailure(fault, { lacksProof: true });
  throw new ApiProblem(problemOf(fault));
}

/** Does not check that the file is current. `beside` has the files needed to recompute what the first one shows. */
export const checkProof = (file: string, ...beside: readonly string[]) =>
  withPolicy(async (policy) => {
    const isSmall = [file, ...beside].reduce((sum, { length }) => sum + length, 0) <= maxLengthInPage;
    // A browser never repeats a failed import, but the worker can be restarted.
    const here = isSmall && (await loadCheckFile().catch(() => undefined));
    return here ? here(file, policy, ...beside) : inWorker("check", file, policy, ...beside);
  });

/** `entry` is in base64url. */
export const fetchInclusion = (index: string, entry: string, signal: AbortSignal) =>
  fetchProof(`/v1/entries/${index}/proof`, signal, (file) =>
    withPolicy((policy) => inWorker("entry", file, policy, entry)),
  );

export async function withPolicy(check: (policy: string) => Promise<Checked>): Promise<Checked> {
  const policy = await trustedPolicy();
  const checked = await check(policy);
  if (checked.reason !== "policy") return checked;
  const renewed = await renew(policy);
  return renewed ? check(renewed) : checked;
}

/** A printable document that contains these bundles. Rejects unless all of them verify. */
export async function documentOf(proofs: readonly string[], details: string): Promise<string> {
  return inWorker("document", await trustedPolicy(), language(), details, ...proofs);
}

let firstPolicy: Promise<string> | undefined;

/** The proofs of a browser's first page share one request for the policy. */
export async function trustedPolicy(): Promise<string> {
  const pinned = pinnedPolicy();
  if (pinned) return pinned;
  firstPolicy ??= pinNodePolicy().finally(() => {
    firstPolicy = undefined;
  });
  return await firstPolicy;
}

/** Pins the node's current policy. The signing app takes a policy only during setup, so it opens its settings instead. */
export async function trustThisNode(): Promise<void> {
  if (isSigningApp) location.hash = to("settings", "connection");
  else await pinNodePolicy();
}

async function pinNodePolicy(): Promise<string> {
  const policy = await askForText("/v1/policy");
  pinPolicy(policy);
  return policy;
}

async function renew(before: string): Promise<string | undefined> {
  const [genesis, voters] = await Promise.all([askForText("/v1/genesis"), askForText("/v1/voters")]);
  const renewed = await provenPolicy(genesis, voters, before);
  if (renewed) pinPolicy(renewed);
  return renewed;
}

/** The current policy, if the genesis and the voters' history prove that `before` belongs to the chain that it names. */
export async function provenPolicy(
  genesis: string,
  voters: string,
  before: string,
): Promise<string | undefined> {
  // Another ledger, or a node that is behind, proves nothing of the kind.
  const renewed = await inWorker("renew", genesis, voters, before).catch(() => undefined);
  return renewed && chainIdIn(renewed) === chainIdIn(before) ? renewed : undefined;
}

let worker: Worker | undefined;
let lastNumber = 0;

export function inWorker<Name extends keyof Jobs>(
  name: Name,
  ...given: Parameters<Jobs[Name]>
): Promise<ReturnType<Jobs[Name]>> {
  worker ??= new ProofWorker();
  const asked = worker;
  lastNumber += 1;
  const job: Job = { number: lastNumber, name, given };
  return new Promise((resolve, reject) => {
    const listen = ({ data }: MessageEvent<JobReply>) => {
      if (data.number !== job.number) return;
      asked.removeEventListener("message", listen);
      if ("result" in data) resolve(data.result as ReturnType<Jobs[Name]>);
      else reject(new Error(data.fault));
    };
    asked.addEventListener("message", listen);
    const fail = () => {
      if (worker === asked) worker = undefined;
      reject(new Error("the worker did not start"));
    };
    // A node with a newer version has no longer the one that this page would load.
    asked.addEventListener("error", fail, { once: true });
    asked.postMessage(job);
  });
}
