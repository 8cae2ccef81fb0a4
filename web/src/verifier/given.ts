// What was dropped on the page: each file is known by what is in it, whatever it is called.

import {
  type Draft,
  type EarlierPolicy,
  Fault,
  type Founding,
  isDraft,
  parsePolicy,
  readDraft,
  readGenesis,
  recogniseFile,
} from "circula";
import { type GivenFile, isProof, wrongFileKind } from "./wrong_file.ts";

export interface Given {
  /** To be verified. */
  readonly proof?: GivenFile | undefined;
  readonly policy?: { readonly name: string; readonly text: string };
  readonly earlier: readonly EarlierPolicy[];
  /** Names and times beside the proof. */
  readonly details: string;
  /** The name of a file with many proofs, which are in `details` as well: each has names for the others. */
  readonly collection?: string;
  readonly founding?: Founding;
  /** What people who run nodes accepted after a majority was lost: read by the genesis of the same ledger. */
  readonly recoveries: readonly string[];
  readonly draft?: { readonly name: string; readonly draft: Draft };
  /** What is wrong with a file that is what it says, and cannot be read. */
  readonly faults: readonly { readonly name: string; readonly text: string }[];
}

export const nothing: Given = { earlier: [], details: "", recoveries: [], faults: [] };

/** Whether it is checked with the genesis of its ledger, and not with a trust policy. */
export function needsGenesis({ proof }: Given): boolean {
  const found = proof && recogniseFile(proof.bytes, proof.bytes.length);
  return found !== undefined && "kind" in found && (found.kind === "evidence" || found.kind === "voters");
}

/** Later files take the place of earlier ones of their kind. */
export function withFile(given: Given, file: GivenFile): Given {
  // An uncompressed archive contains the text of its proofs, and must not be read as them.
  if (wrongFileKind(file)) return { ...given, proof: file };
  const text = new TextDecoder().decode(file.bytes.subarray(0, mostTextBytes));
  const { name } = file;
  try {
    if (isDraft(text)) return { ...given, draft: { name, draft: readDraft(text) } };
    if (text.includes('"circula-genesis-')) return { ...given, founding: readGenesis(text) };
    if (text.includes('"circula-recovery-')) return { ...given, recoveries: [...given.recoveries, text] };
    if (name.endsWith(".details")) return { ...given, details: text };
    if (text.includes("\n}\n{")) {
      const proof = given.proof && isProof(given.proof) ? given.proof : undefined;
      return { ...given, proof, details: text, collection: name };
    }
    // Its lines are not signed, so those of Windows will do.
    const lines = text.replaceAll("\r\n", "\n");
    if (isPolicy(lines)) return withPolicy(given, name, lines);
  } catch (fault) {
    const fileFault = { name, text: fault instanceof Error ? fault.message : String(fault) };
    return { ...given, faults: [...given.faults, fileFault] };
  }
  return { ...given, proof: file };
}

/** Larger files are proofs, or nothing that this page knows. */
const mostTextBytes = 64 * 1024 * 1024;

function isPolicy(text: string): boolean {
  try {
    return parsePolicy(text).witnesses.length > 0;
  } catch (fault) {
    // One with a wrong line is a policy all the same, and the line is worth knowing.
    if (fault instanceof Fault && /^(#.*\n)*log \S/.test(text)) throw fault;
    return false;
  }
}

function withPolicy(given: Given, name: string, text: string): Given {
  const [, until] = /\.until-(\d+)/.exec(name) ?? [];
  if (until === undefined) return { ...given, policy: { name, text } };
  return { ...given, earlier: [...given.earlier, { text, logSize: BigInt(until) }] };
}
