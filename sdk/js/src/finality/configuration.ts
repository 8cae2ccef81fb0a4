// The nodes of the consortium and its rules, and what may become of them (docs/reference/formats.md, section 6).
//
// A change of voters takes two blocks: a joint configuration, in which those that leave and those that join have roles
// of their own, then the one that stays. A change of learners takes one, and so does a step to the next rules, which
// changes no member.
import { equalBytes } from "../crypto/bytes.ts";
import { isValidKey } from "../crypto/ed25519.ts";
import { fitsRules } from "../crypto/scheme.ts";
import { Configuration, type Member, type MemberRole, type RulesInForce } from "../generated/messages.ts";
import { decode, encode, FormError } from "../wire/message.ts";

const programCharactersMax = 32;
const approvalsMax = 64; // of at most nine voters, and regulators

/** In either half of a joint configuration. */
export const votes = ({ role }: Member) => role === "voter" || role === "joining" || role === "leaving";

export const findMember = ({ members }: Configuration, node: number) =>
  members.find(({ node_id }) => node_id === node);

export function isVoter(configuration: Configuration, node: number): boolean {
  const member = findMember(configuration, node);
  return member !== undefined && votes(member);
}

export const isJoint = ({ members }: Configuration) =>
  members.some((member) => votes(member) && member.role !== "voter");

export const voterCount = ({ members }: Configuration) =>
  members.filter(({ role }) => role === "voter").length;

/** So many cosignatures make a block final. */
export function finalityQuorum(voters: number, extra: number): number {
  const usual = voters >= 4 ? Math.floor((2 * voters) / 3) + 1 : Math.floor(voters / 2) + 1;
  return Math.max(usual, Math.min(voters, usual + extra));
}

/** Node, cosigning, log and transport key. */
export const keysOf = (member: Member) => [
  member.node_key,
  member.cosign_key,
  member.log_key,
  member.transport_key,
];

export function isSame(one: Configuration, other: Configuration): boolean {
  return equalBytes(encode(Configuration, one), encode(Configuration, other));
}

export function isAscending<Item>(items: readonly Item[], precedes: (a: Item, b: Item) => boolean): boolean {
  return items.every((item, i) => i === 0 || precedes(items[i - 1] as Item, item));
}

export function checkMember(member: Member, field: string): void {
  if (member.node_id === 0 || member.node_id > 0xffff) {
    throw new FormError("a node id must be 1 to 65,535", `${field}.node_id`);
  }
  if (member.role !== "voter" && member.role !== "learner") {
    throw new FormError("a node must be a voter or a learner", `${field}.role`);
  }
  if (!keysOf(member).every(isValidKey)) throw new FormError("not a valid Ed25519 public key", field);
}

const numberOf = (rules: RulesInForce | undefined) => rules?.number ?? 1;

/** The signatures stand in the block of the step alone. */
function listed(members: Member[], rules: RulesInForce | undefined): Configuration {
  return rules ? { members, rules: { ...rules, approvals: [] } } : { members };
}

function votersOf({ members }: Configuration, half: MemberRole): Configuration {
  const voters = members.filter(({ role }) => role === "voter" || role === half);
  return { members: voters.map((member) => ({ ...member, role: "voter" })) };
}

function membersAfter({ members, rules }: Configuration): Configuration {
  const staying = members.filter(({ role }) => role !== "leaving");
  return listed(
    staying.map((member) => (votes(member) ? { ...member, role: "voter" } : member)),
    rules,
  );
}

/** What depends on the configuration of before has the field "members", all else "configuration". */
const step = (detail: string) => new FormError(detail, "members");
const fault = (detail: string) => new FormError(detail, "configuration");

export function readConfiguration(bytes: Uint8Array): Configuration {
  try {
    return decode(Configuration, bytes);
  } catch (found) {
    throw found instanceof FormError ? fault(found.detail) : found;
  }
}

/** Whether a block may carry `bytes` where `now` is in force; the configuration that they are. */
export function checkConfigurationStep(now: Configuration, bytes: Uint8Array): Configuration {
  const next = readConfiguration(bytes);
  if (next.recovery) throw fault("only a recovery block has a recovery");
  if (numberOf(next.rules) !== numberOf(now.rules)) {
    checkRulesStep(now, next);
    return next;
  }
  checkRulesRepeated(now, next);
  if (!isAscending(next.members, (a, b) => a.node_id < b.node_id)) {
    throw fault("members must be unique and sorted by node id");
  }
  for (const member of next.members) {
    checkMember(votes(member) ? { ...member, role: "voter" } : member, "configuration");
  }
  if (isJoint(now)) {
    if (isSame(membersAfter(now), next)) return next;
    throw step("a joint configuration must be followed by its new voters");
  }
  if (votersOf(next, "joining").members.length === 0) throw fault("a configuration has voters");
  if (isSame(votersOf(next, "leaving"), votersOf(now, "voter"))) return next;
  throw step("the next configuration must have the current voters as its outgoing set");
}

export function checkRulesRepeated(now: Configuration, next: Configuration): void {
  const isRepeated = isSame(listed([], now.rules), listed([], next.rules));
  if (!isRepeated || next.rules?.approvals.length) {
    throw step("the configuration must keep the rules of the previous one");
  }
}

function checkRulesStep(now: Configuration, next: Configuration): void {
  const { rules } = next;
  // Only the upgrade from rules 1 may skip versions.
  const before = numberOf(now.rules);
  if (!rules || rules.number <= before || (before > 1 && rules.number !== before + 1))
    throw step("an upgrade must go to the next rules version");
  if (!/^[!-~]+$/.test(rules.program) || rules.program.length > programCharactersMax) {
    throw step("a rules upgrade must name the release that implements it");
  }
  if (isJoint(now) || !isSame({ members: now.members, rules }, next)) {
    throw step("a rules upgrade must not change the membership");
  }
  if (rules.approvals.length > approvalsMax || !areApprovals(rules.approvals, now)) {
    throw step("a rules upgrade allows at most 64 well-formed approvals, sorted by officer key");
  }
  // Later rules have a record for it.
  if ((rules.approvals.length === 0) === (before === 1)) {
    throw step("officer approvals are required to upgrade from rules 1, and not allowed for later upgrades");
  }
}

/** Whole, and ascending by key. */
export function areApprovals(
  approvals: readonly { officer: Uint8Array; signature: Uint8Array }[],
  { rules }: Configuration,
): boolean {
  return (
    approvals.every(
      ({ officer, signature }) => officer.length === 32 && fitsRules(signature, numberOf(rules)),
    ) && isAscending(approvals, (a, b) => precedes(a.officer, b.officer))
  );
}

export function precedes(a: Uint8Array, b: Uint8Array): boolean {
  const at = a.findIndex((byte, i) => byte !== b[i]);
  return at < 0 ? a.length < b.length : (a[at] ?? 0) < (b[at] ?? -1);
}
