// Whether a file proves what it says, and what that is. Nothing here opens a file or a connection.
import { bytesOf, textOf } from "../crypto/bytes.ts";
import { type Policy, parsePolicy } from "../crypto/policy.ts";
import { parseTlogProof } from "../crypto/tlog_proof.ts";
import { type EvidenceFacts, verifyEvidence } from "../finality/evidence.ts";
import type { Founding } from "../finality/genesis.ts";
import type { AcceptedRecovery } from "../finality/recovery.ts";
import { advices, type Reason } from "../proof/advice.ts";
import { verifyBundle } from "../proof/bundle.ts";
import { readBundle } from "../proof/bundle_file.ts";
import { verifyCheckpoint, verifyTlogProof } from "../proof/checkpoint_file.ts";
import { type EntryProofsFacts, entryProofsNote, verifyEntryProofs } from "../proof/entry_proofs.ts";
import { recogniseFile } from "../proof/given_file.ts";
import { type EarlierPolicy, policyOfThen } from "../proof/policies.ts";
import { type Rewriting, restoreProofText } from "../proof/proof_text.ts";
import { verifyReceipt } from "../proof/receipt.ts";
import { readReceipt } from "../proof/receipt_file.ts";
import type { Verdict } from "../proof/verdict.ts";
import { verifyDocument } from "./document_file.ts";
import type { Finding, Verification } from "./verification.ts";
import { type VotersFacts, verifyVoters } from "./voters_file.ts";

export interface VerifyOptions {
  /** Policies of the voters before. */
  readonly earlier?: readonly EarlierPolicy[];
  /** The entry of the log that a tlog-proof is about. */
  readonly entry?: Uint8Array;
  /** Of readGenesis(): by it evidence and voters are checked, and not by a policy. */
  readonly founding?: Founding;
  /** Of readRecovery(), when people who run nodes have accepted one. */
  readonly recoveries?: readonly AcceptedRecovery[];
}

/** `policy` is the text of policy.txt, where one is needed; a Fault names the line in it that is wrong. */
export function verify(file: Uint8Array | string, policy: string, options: VerifyOptions = {}): Verification {
  const bytes = typeof file === "string" ? bytesOf(file) : file;
  const given = recogniseFile(bytes, bytes.length);
  if ("reason" in given) {
    return { kind: "unknown", ...refused("it is no proof file", given.reason, given.advice) };
  }
  const { kind } = given;
  const text = contentOf(file);
  if (text === undefined)
    return { kind, ...refused("it is not UTF-8", "damaged", advices.damaged) } as Verification;
  if (kind === "bundle" && text.includes("\n}\n{"))
    return { kind, ...refused("it is more than one", "other", isDetails) };
  if (kind === "evidence") return { kind, ...evidenceIn(text, options) };
  if (kind === "voters") return { kind, ...votersIn(text, options) };
  if (kind === "document")
    return {
      kind,
      ...verifyDocument(
        text,
        (proof) => verify(proof, policy, options),
        (proof) => verifyEntries(proof, policy, options),
      ),
    };
  const newest = parsePolicy(policy);
  const judged = <Facts extends Words>(proof: Proof<Facts>) =>
    findingOf(restoring(text, (content) => byAge(content, proof, newest, options.earlier ?? [])));
  switch (kind) {
    case "receipt":
      return { kind, ...judged({ verify: verifyReceipt, note: (one) => readReceipt(one).proof.checkpoint }) };
    case "bundle":
      return { kind, ...judged({ verify: verifyBundle, note: (one) => readBundle(one).checkpoint }) };
    case "checkpoint":
      return { kind, ...judged({ verify: verifyCheckpoint, note: (one) => one }) };
    case "tlog-proof":
      return {
        kind,
        ...judged({
          verify: (one, by) => verifyTlogProof(one, by, options.entry),
          note: (one) => parseTlogProof(one).checkpoint,
        }),
      };
  }
}

/** Verifies a response of GET /v1/receipts?with=records. */
export function verifyEntries(
  text: string,
  policy: string,
  { earlier = [] }: VerifyOptions = {},
): Finding<EntryProofsFacts> {
  return findingOf(
    byAge(text, { verify: verifyEntryProofs, note: entryProofsNote }, parsePolicy(policy), earlier),
  );
}

const isDetails = "These are names and times for another proof file: give it beside that one.";

function evidenceIn(text: string, { founding, recoveries }: VerifyOptions): Finding<EvidenceFacts> {
  if (!founding) return genesisNeeded;
  const verdict = verifyEvidence(founding, text, recoveries);
  const finding = findingOf<EvidenceFacts>({ verdict });
  const { unknownRecovery } = verdict;
  if (unknownRecovery === undefined) return finding;
  const advice = `The members are proven by way of a recovery, block ${unknownRecovery}: get its file from people who run a node.`;
  return { ...finding, advice };
}

function votersIn(text: string, { founding, recoveries }: VerifyOptions): Finding<VotersFacts> {
  return founding ? findingOf({ verdict: verifyVoters(founding, text, recoveries) }) : genesisNeeded;
}

const genesisNeeded = refused(
  "it begins with the members of genesis",
  "other",
  "This is checked with the genesis of its chain, not with a trust policy: give genesis.json beside it.",
);

interface Words {
  readonly shows: string;
  readonly doesNotShow: string;
}

interface Proof<Facts> {
  readonly verify: (text: string, policy: Policy) => Verdict<Facts>;
  /** The signed note in a text whose form is good. */
  readonly note: (text: string) => string;
}

interface Judgement<Facts> {
  readonly verdict: Verdict<Facts>;
  readonly rewriting?: Rewriting;
  readonly policyUntil?: bigint;
}

/** Undefined for what is not UTF-8. Whoever has read it as a text has U+FFFD in its place, and may not accuse anybody. */
function contentOf(file: Uint8Array | string): string | undefined {
  if (typeof file !== "string") return textOf(file);
  return file.includes("\ufffd") ? undefined : file;
}

function byAge<Facts>(
  text: string,
  { verify: verifyBy, note }: Proof<Facts>,
  newest: Policy,
  earlier: readonly EarlierPolicy[],
): Judgement<Facts> {
  const verdict = verifyBy(text, newest);
  if (earlier.length === 0 || (!verdict.facts && verdict.reason !== "policy")) return { verdict };
  const then = policyOfThen(earlier, note(text), newest, verdict.facts !== undefined);
  return then ? { verdict: verifyBy(text, then.policy), policyUntil: then.logSize } : { verdict };
}

/** A file that an editor has written anew is judged by what it says, and told from a forged one. */
function restoring<Facts>(text: string, judge: (text: string) => Judgement<Facts>): Judgement<Facts> {
  const judgement = judge(text);
  const isFormBad = judgement.verdict.steps.at(-1)?.name === "form" && !judgement.verdict.facts;
  const restored = isFormBad ? restoreProofText(text) : undefined;
  if (!restored) return judgement;
  const content = judge(restored.text);
  return content.verdict.facts ? { ...judgement, rewriting: restored.by } : content;
}

function findingOf<Facts extends Words>(judgement: Judgement<Facts>): Finding<Facts> {
  const { verdict, rewriting, policyUntil } = judgement;
  const { steps } = verdict;
  const until = policyUntil === undefined ? {} : { policyUntil };
  if (verdict.reason === undefined) {
    const { facts } = verdict;
    const { shows, doesNotShow } = facts;
    return { verified: true, steps, shows, doesNotShow, contradicts: false, facts, ...until };
  }
  const reason = rewriting ?? verdict.reason;
  return { ...refused("", reason, advices[reason]), steps, ...until };
}

function refused(text: string, reason: Reason, advice: string): Finding<never> {
  const steps = [{ name: "form", ok: false, text }];
  const contradicts = reason === "contradiction";
  return { verified: false, steps, shows: "", doesNotShow: "", contradicts, reason, advice };
}
