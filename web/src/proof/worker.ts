// Does what takes long beside the page, which goes on meanwhile.

import "../polyfills.ts";
import { makeDocument } from "circula";
import { makeExtract } from "circula/internal";
import { type Checked, checkEntry, checkEntryProofs, checkFile, renewedPolicy } from "./checked.ts";

export interface Jobs {
  /** What a proof file shows by a trust policy, and with the files beside it. */
  check(file: string, policy: string, ...beside: readonly string[]): Checked;
  /** Checks the inclusion proof of a log entry, given in base64url. */
  entry(file: string, policy: string, entry: string): Checked;
  /** The trust policy of now, if the voters of the one before have led there. */
  renew(genesis: string, voters: string, before: string): string;
  /** A printable document that contains these bundles. */
  document(policy: string, language: "en" | "zh", details: string, ...proofs: readonly string[]): string;
  /** Checks the proofs of many log entries. */
  entries(file: string, policy: string): Checked;
  /** A title's extract, which contains these proofs. */
  extract(policy: string, language: "en" | "zh", ...proofs: readonly string[]): string;
}

const jobs: Jobs = {
  check: checkFile,
  entry: checkEntry,
  renew: renewedPolicy,
  document: (policy, language, details, ...proofs) => makeDocument(proofs, details, policy, language),
  entries: checkEntryProofs,
  extract: (policy, language, ...proofs) => makeExtract(proofs, policy, language),
};

export interface Job {
  readonly number: number;
  readonly name: keyof Jobs;
  readonly given: readonly string[];
}

export type JobReply = { readonly number: number } & (
  | { readonly result: unknown }
  | { readonly fault: string }
);

addEventListener("message", ({ data: { number, name, given } }: MessageEvent<Job>) => {
  const reply = (answer: { result: unknown } | { fault: string }) => postMessage({ number, ...answer });
  try {
    reply({ result: (jobs[name] as (...given: readonly string[]) => unknown)(...given) });
  } catch (fault) {
    reply({ fault: String(fault) });
  }
});
