// The trust policy (c2sp.org/tlog-policy): the one file that a verifier gets from people. It says which logs are known,
// and whose cosignatures make a checkpoint good.
//
//   log <vkey> [<url>]
//   witness <name> <vkey> [<url>]
//   group <name> <k|all|any> <name>...
//   quorum <name|none>
//
// A key stands in one log and one witness line at most. A name is defined once, before its use, and is a member of one
// group at most, so that each witness counts in one way only.
import { bytesOf, fromDecimal } from "./bytes.ts";
import { type Checkpoint, parseCheckpoint } from "./checkpoint.ts";
import { Fault, malformed } from "./fault.ts";
import {
  formatVerifierKey,
  parseNote,
  parseVerifierKey,
  type SignerType,
  type VerifierKey,
  verifyNote,
} from "./note.ts";

export const policyBytesMax = 256 * 1024;
const linesMax = 256; // of each kind
const noQuorum = "none";

export interface PolicyLog {
  readonly key: VerifierKey;
  readonly url: string;
}
export interface PolicyWitness {
  readonly name: string;
  readonly key: VerifierKey;
  readonly url: string;
}
export interface PolicyGroup {
  readonly name: string;
  /** So many of the members. */
  readonly threshold: number;
  readonly members: readonly string[];
}

export interface Policy {
  readonly logs: readonly PolicyLog[];
  readonly witnesses: readonly PolicyWitness[];
  /** In the order of definition. */
  readonly groups: readonly PolicyGroup[];
  readonly quorum: string;
}

/** A checkpoint that satisfied a policy, and by whom. */
export interface AcceptedCheckpoint {
  readonly checkpoint: Checkpoint;
  /** All known witnesses that signed, by their names in the policy and in its order. */
  readonly cosigners: readonly { readonly name: string; readonly timeS: bigint }[];
}

interface Draft {
  readonly logs: PolicyLog[];
  readonly witnesses: PolicyWitness[];
  readonly groups: PolicyGroup[];
  quorum: string;
  readonly defined: Set<string>;
}

export function parsePolicy(text: string): Policy {
  if (bytesOf(text).length > policyBytesMax) throw malformed(`policy: more than ${policyBytesMax} bytes`);
  const draft: Draft = { logs: [], witnesses: [], groups: [], quorum: "", defined: new Set() };
  const lines = text.split("\n");
  const rest = lines.pop();
  lines.forEach((line, i) => {
    try {
      if (i === 0 && line.startsWith("\ufeff")) throw malformed(byteOrderMark);
      addLine(draft, line);
    } catch (fault) {
      throw fault instanceof Fault ? new Fault(fault.kind, `policy line ${i + 1}: ${fault.message}`) : fault;
    }
  });
  if (rest !== "") throw malformed(`policy line ${lines.length + 1}: missing final newline`);
  if (draft.quorum === "") throw malformed("policy: no quorum line");
  const { logs, witnesses, groups, quorum } = draft;
  return { logs, witnesses, groups, quorum };
}

// What editors leave behind is named: it says nothing of who made the file.
const byteOrderMark = "the file begins with a byte-order mark: save it as UTF-8 without one";
const windowsLineEnds = "the file has Windows line endings (CR LF); save it with Unix line endings (LF)";

function addLine(draft: Draft, line: string): void {
  if (line.endsWith("\r")) throw malformed(windowsLineEnds);
  if ([...line].some((c) => (c < " " && c !== "\t") || c === "\x7f"))
    throw malformed("unexpected control character");
  const words = line.split(/[ \t]+/).filter((word) => word !== "");
  const [kind, ...parts] = words;
  if (kind === undefined || kind.startsWith("#")) return;
  const add = lineKinds.get(kind);
  if (!add) throw malformed(`expected log, witness, group or quorum, found ${kind}`);
  add(draft, parts);
}

const lineKinds = new Map([
  ["log", addLog],
  ["witness", addWitness],
  ["group", addGroup],
  ["quorum", setQuorum],
]);

function addLog(draft: Draft, [vkey, url = "", ...more]: string[]): void {
  if (vkey === undefined || more.length > 0) throw malformed("expected log <vkey> [<url>]");
  if (draft.logs.length === linesMax) throw malformed(`more than ${linesMax} logs`);
  const key = newKey(draft, vkey, "log", "a log key must have type 0x01");
  if (draft.logs.some((log) => isSameKey(log.key, key))) throw malformed("duplicate log key");
  draft.logs.push({ key, url });
}

function addWitness(draft: Draft, [name, vkey, url = "", ...more]: string[]): void {
  if (name === undefined || vkey === undefined || more.length > 0) {
    throw malformed("expected witness <name> <vkey> [<url>]");
  }
  if (draft.witnesses.length === linesMax) throw malformed(`more than ${linesMax} witnesses`);
  const key = newKey(draft, vkey, "cosignature", "a witness key must have type 0x04");
  if (draft.witnesses.some((witness) => isSameKey(witness.key, key))) {
    throw malformed("duplicate witness key");
  }
  define(draft, name);
  draft.witnesses.push({ name, key, url });
}

function addGroup(draft: Draft, [name, count, ...members]: string[]): void {
  if (name === undefined || count === undefined || members.length === 0) {
    throw malformed("expected group <name> <k|all|any> <name>...");
  }
  if (draft.groups.length === linesMax) throw malformed(`more than ${linesMax} groups`);
  const taken = new Set(draft.groups.flatMap((group) => group.members));
  for (const member of members) {
    if (!draft.defined.has(member)) throw malformed(`${member} is not defined above`);
    if (taken.has(member)) throw malformed(`${member} already belongs to a group`);
    taken.add(member);
  }
  const threshold = thresholdOf(count, members.length);
  define(draft, name);
  draft.groups.push({ name, threshold, members });
}

function thresholdOf(count: string, members: number): number {
  if (count === "all") return members;
  if (count === "any") return 1;
  const threshold = fromDecimal(count);
  if (!threshold || threshold > members) {
    throw malformed(`expected all, any or a number from 1 to ${members}, found ${count}`);
  }
  return Number(threshold);
}

function setQuorum(draft: Draft, [name, ...more]: string[]): void {
  if (name === undefined || more.length > 0) throw malformed("expected quorum <name|none>");
  if (draft.quorum !== "") throw malformed("duplicate quorum line");
  if (name !== noQuorum && !draft.defined.has(name)) throw malformed(`${name} is not defined above`);
  draft.quorum = name;
}

function define(draft: Draft, name: string): void {
  if (name === noQuorum) throw malformed("the name none is reserved");
  if (draft.defined.has(name)) throw malformed(`the name ${name} is already defined`);
  draft.defined.add(name);
}

const isSameKey = (a: VerifierKey, b: VerifierKey) => a.key.every((byte, i) => byte === b.key[i]);

function newKey(draft: Draft, vkey: string, type: SignerType, expected: string): VerifierKey {
  const key = parseVerifierKey(vkey);
  if (key.type !== type) throw malformed(`${expected}; ${key.name} has a different type`);
  // A key ground to share another's name and id would turn that one's signatures into bad ones.
  const known = [...draft.logs, ...draft.witnesses].map((line) => line.key);
  if (known.some((one) => one.name === key.name && one.id === key.id && !isSameKey(one, key))) {
    throw malformed(`another key has the same name and id as ${key.name}`);
  }
  return key;
}

export function formatPolicy({ logs, witnesses, groups, quorum }: Policy): string {
  const line = (...words: (string | number)[]) => `${words.filter((word) => word !== "").join(" ")}\n`;
  return [
    ...logs.map(({ key, url }) => line("log", formatVerifierKey(key), url)),
    ...witnesses.map(({ name, key, url }) => line("witness", name, formatVerifierKey(key), url)),
    ...groups.map(({ name, threshold, members }) => line("group", name, threshold, ...members)),
    line("quorum", quorum),
  ].join("");
}

/** Signed by a listed key of the log that it names, and by the quorum; the fault names who is missing. */
export function acceptCheckpoint(policy: Policy, signedNote: string): AcceptedCheckpoint {
  const note = parseNote(signedNote);
  const checkpoint = parseCheckpoint(note.text);
  const { origin } = checkpoint;
  const logKeys = policy.logs.map(({ key }) => key).filter(({ name }) => name === origin);
  if (logKeys.length === 0) {
    throw new Fault("unknown key", `checkpoint: the trust policy does not list the log ${origin}`);
  }
  const signers = verifyNote(note, [...logKeys, ...policy.witnesses.map(({ key }) => key)]);
  if (!signers.some(({ key }) => key.type === "log")) {
    const detail = `checkpoint: not signed by any key that the trust policy lists for the log ${origin}`;
    throw new Fault("unknown key", detail);
  }
  const cosigners = policy.witnesses.flatMap(({ name, key }) => {
    const signer = signers.find((one) => one.key === key);
    return signer ? { name, timeS: signer.timeS } : [];
  });
  checkQuorum(policy, new Set(cosigners.map(({ name }) => name)));
  return { checkpoint, cosigners };
}

/** A group comes after its members, so one pass is enough. */
function checkQuorum({ groups, quorum }: Policy, witnessed: Set<string>): void {
  if (quorum === noQuorum) return;
  let detail = `${quorum} has not cosigned`;
  for (const { name, threshold, members } of groups) {
    const missing = members.filter((member) => !witnessed.has(member));
    const found = members.length - missing.length;
    if (found >= threshold) {
      witnessed.add(name);
    } else if (name === quorum) {
      detail = `${name} needs ${threshold} of ${members.length}, found ${found}; missing: ${missing.join(", ")}`;
    }
  }
  if (!witnessed.has(quorum)) throw new Fault("quorum", `checkpoint: quorum not reached: ${detail}`);
}
