// Who votes now, and the trust policy of now. A node proves it from genesis, so that it need not be trusted
// (docs/reference/proofs.md).
import { fromBase64, fromDecimal } from "../crypto/bytes.ts";
import { formatPolicy, parsePolicy } from "../crypto/policy.ts";
import { withWitnessesOf } from "../crypto/witness_policy.ts";
import { type Configuration, type Member, ProvenVoters } from "../generated/messages.ts";
import { ProofFault } from "../proof/verdict.ts";
import { decode } from "../wire/message.ts";
import { isJoint, votes } from "./configuration.ts";
import { type Founding, policyFile, policyOf } from "./genesis.ts";
import { parseObject } from "./json_file.ts";
import { memberProofLimits, proveMembers } from "./member_proof.ts";
import { attempt, notShown } from "./reading.ts";
import type { AcceptedRecovery } from "./recovery.ts";

const fileFormat = "circula-voters-1";

export interface Voters {
  /** Who cosigns now, ascending by node id. */
  readonly now: readonly Member[];
  /** Of the final log that shows it. */
  readonly logSize: bigint;
  /** Blocks at which, for want of a quorum, a majority of the voters handed over. */
  readonly inNeed: readonly bigint[];
  /** From genesis on to those of now. */
  readonly configurations: readonly Configuration[];
}

/** The answer of `GET /v1/voters`; a ProofFault says why it shows nothing. */
export function readVoters(
  founding: Founding,
  text: string,
  recoveries: readonly AcceptedRecovery[] = [],
): Voters {
  const proven = attempt(() => readFile(text));
  if (!proven) throw new ProofFault("damaged", "not a valid voters file");
  const { members, checkpoint, inNeed } = proveMembers(founding, proven.configured, proven.note, recoveries);
  const last = members.recoveries.at(-1)?.height ?? 0n;
  if ((members.configurations.at(-1)?.height ?? 0n) < last) {
    throw notShown(`the voters file ends before the recovery at block ${last}`);
  }
  const configurations = members.configurations
    .map(({ configuration }) => configuration)
    .filter((one) => !isJoint(one));
  const now = configurations.at(-1)?.members.filter(votes) ?? [];
  return { now, logSize: checkpoint.size, inNeed, configurations };
}

function readFile(text: string): ProvenVoters | undefined {
  const { format, voters, ...unproven } = parseObject(text);
  if (Object.keys(unproven).length > 0) return undefined;
  const bytes = format === fileFormat && typeof voters === "string" ? fromBase64(voters) : undefined;
  return bytes && decode(ProvenVoters, bytes, memberProofLimits);
}

// How much of the log a renewed policy was proven by, in its first line: a node that proves less is behind, or wants to
// bring back voters who have left.
const asOf = "# as of log size ";

function logSizeOf(policy: string): bigint {
  const [first = ""] = policy.split("\n", 1);
  return (first.startsWith(asOf) && fromDecimal(first.slice(asOf.length))) || 0n;
}

export interface RenewedPolicy {
  /** The text of policy.txt. */
  readonly text: string;
  /** When the voters have changed: how many entries the log may have in checkpoints that the policy of before judges. */
  readonly beforeUntil?: bigint;
}

/** The trust policy of now. `before` is the text of the one in use, which must be one of those that lead here. */
export function renewPolicy(founding: Founding, voters: Voters, before?: string): RenewedPolicy {
  const { configurations, logSize } = voters;
  const now = configurations.at(-1) ?? founding.configuration;
  const ofVoters = `${asOf}${logSize}\n${policyFile(founding, now)}`;
  if (before === undefined) return { text: ofVoters };
  const inUse = parsePolicy(before);
  const rules = formatPolicy(inUse);
  const rulesOf = (configuration: Configuration) =>
    formatPolicy(withWitnessesOf(inUse, policyOf(founding, configuration)));
  const text = ofVoters.replace(formatPolicy(policyOf(founding, now)), () => rulesOf(now));
  if (!configurations.some((one) => rulesOf(one) === rules) || logSizeOf(before) > logSize) {
    const behind = "the policy in use is none of those that lead to what the node proves";
    throw notShown(`${behind}: it is behind, or somebody wrote the policy by hand`);
  }
  return rules === rulesOf(now) ? { text } : { text, beforeUntil: logSize };
}
