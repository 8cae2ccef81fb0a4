// Checks proofs against the pinned trust policy. Served pages pin the first policy that they see. When the voters change,
// the node must prove from genesis that the pinned voters led to the new ones.

import { to } from "../address.ts";
import { askForText } from "../api.ts";
import { chainIdIn, isSigningApp, pinnedPolicy, pinPolicy } from "../connection.ts";
import { language } from "../language.ts";
import type { Checked } from "./checked.ts";
import type { Job, JobReply, Jobs } from "./worker.ts";
import ProofWorker from "./worker.ts?worker";

/** Checking this much blocks the page only briefly, whereas the worker first loads its own copy of the SDK. */
const maxLengthInPage = 20_000;

const loadCheckFile = async () => (await import("./checked.ts")).checkFile;

/** `beside` has the files that it takes to compute again what the first one shows. */
export const checkProof = (file: string, ...beside: readonly string[]) =>
  withPolicy(async (policy) => {
    const isSmall = [file, ...beside].reduce((sum, { length }) => sum + length, 0) <= maxLengthInPage;
    // A browser never repeats a failed import, but the worker can be restarted.
    const here = isSmall && (await loadCheckFile().catch(() => undefined));
    return here ? here(file, policy, ...beside) : inWorker("check", file, policy, ...beside);
  });

export const checkInclusion = (file: string, entry: string) =>
  withPolicy((policy) => inWorker("entry", file, policy, entry));

async function withPolicy(check: (policy: string) => Promise<Checked>): Promise<Checked> {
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

export const trustedPolicy = async () => pinnedPolicy() ?? (await pinNodePolicy());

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

function inWorker<Name extends keyof Jobs>(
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
