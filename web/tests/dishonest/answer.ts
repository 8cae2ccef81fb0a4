// Separates what a client presents as verified from what it marks as unverified, and compares two answers.

export interface Answer {
  readonly verified: readonly string[];
  readonly unverified: readonly string[];
  /** For JSON: matches the lines of the fields that `unverified` lists. */
  readonly marks?: readonly RegExp[];
}

/** A clean refusal. A client that crashes or hangs throws instead. */
export interface Failure {
  readonly failed: string;
}

export type Result = Answer | Failure;

export const mark = /unverified|not proven|does not prove|the node did not predict/i;

export const claimsProof = (text: string) =>
  /(?<!not |un)(verified|proven)|ledger as of|"(as_of_)?checkpoint"/i.test(text);

/** A marked line covers the lines that are indented below it. */
export function textAnswer(text: string): Answer {
  const verified: string[] = [];
  const unverified: string[] = [];
  let markedIndent = Infinity;
  for (const line of text.replace(/\n *\+ /g, "").split("\n")) {
    const indent = line.search(/\S/);
    if (indent < 0) continue;
    if (indent <= markedIndent) markedIndent = mark.test(line) ? indent : Infinity;
    (markedIndent === Infinity ? verified : unverified).push(line);
  }
  return { verified, unverified };
}

function* leaves(value: unknown, path: string): Generator<string> {
  if (value instanceof Uint8Array) yield `${path} = ${Buffer.from(value).toString("hex")}`;
  else if (value instanceof Map) yield* leaves(Object.fromEntries(value), path);
  else if (typeof value === "object" && value !== null)
    for (const [key, inner] of Object.entries(value)) yield* leaves(inner, `${path}.${key}`);
  else if (value !== undefined && typeof value !== "function") yield `${path} = ${value}`;
}

/** The top-level field `unverified` lists names or paths, such as "rights[].lines[].time". */
export function jsonAnswer(json: unknown): Answer {
  const { unverified: paths = [], ...fields } = json as { unverified?: string[] };
  const marks = paths.map((path) => {
    const steps = path.split(/[./[\]*]+/).filter(Boolean);
    return new RegExp(`^${steps.map((step) => `(\\.\\d+)*\\.${step}`).join("")}[. ]`);
  });
  const lines = [...leaves(fields, "")];
  const isMarked = (line: string) => marks.some((pattern) => pattern.test(line));
  return { verified: lines.filter((line) => !isMarked(line)), unverified: lines.filter(isMarked), marks };
}

export const joined = (answers: readonly Answer[]): Answer => ({
  verified: answers.flatMap(({ verified }) => verified),
  unverified: answers.flatMap(({ unverified }) => unverified),
  marks: answers.flatMap(({ marks }) => marks ?? []),
});

/** An id in place of its true name is no falsehood, so both become the name. */
export function withNames(line: string, names: ReadonlyMap<string, string>): string {
  return line
    .replace(/the owner of key /gi, "")
    .replace(
      /\b([a-z]{2}-\w{6,26}|9\w{17}|[0-9a-f]{64})\b/g,
      (id) => [...names].find(([full]) => full.startsWith(id))?.[1] ?? id,
    )
    .replace(/["“”@()]/g, "")
    .replace(/\s+/g, " ")
    .replace(/ (?=[,:])/g, "")
    .replace(/(?<![\w-])([\w-]+) \1(?![\w-])/g, (both, name) =>
      [...names.values()].includes(name) ? name : both,
    )
    .trim();
}

/** A line that omits its time says less, but nothing false. */
const undated = (line: string, time = /\d{4}-\d\d-\d\d(T\S+|,)?/) =>
  line.replace(time, "").replace(/ +/g, " ").trim();

/** The lines that `answer` adds to the truth (+) or omits without a mark (-). */
export function untruths(answer: Answer, truth: Answer): string[] {
  const missing = [...truth.verified];
  const added = answer.verified.filter((line) => {
    const at = missing.includes(line)
      ? missing.indexOf(line)
      : missing.findIndex((one) => undated(one) === undated(line, /—/));
    if (at >= 0) missing.splice(at, 1);
    return at < 0;
  });
  const unmarked = missing.filter((line) => !answer.marks?.some((pattern) => pattern.test(line)));
  // A line of text may move to the unverified part.
  const moved = answer.marks?.length ? 0 : answer.unverified.length - truth.unverified.length;
  const omitted = unmarked.length <= moved ? [] : unmarked;
  return [...added.map((line) => `+ ${line}`), ...omitted.map((line) => `- ${line}`)];
}

/** The lines that `answer` adds to the truth, in any place. The income of omitted titles becomes "other income". */
export function additions(answer: Answer, truth: Answer): string[] {
  const unplaced = (line: string) => line.replace(/\.\d+(?=\..* = )/g, "");
  const known = truth.verified.map(unplaced);
  return answer.verified
    .filter((line) => !known.includes(unplaced(line)) && !/^Other income |= other_income$/.test(line))
    .map((line) => `+ ${line}`);
}
