import {
  buildRecord,
  type Draft,
  type DryRun,
  dryRun,
  hazardsOf,
  type Json,
  type MessageType,
  type RecordHead,
  type Requirement,
  readRecord,
  recordTypes,
  toHex,
} from "circula";
import { fromView, newDraft } from "circula/internal";
import { thisNode } from "../api.ts";
import { inOwnWords, pageError } from "../components/errors/explain.ts";
import { canSignHere } from "../connection.ts";
import { bytesOf, type SigningContext } from "./context.ts";
import { createdBy, dependsOn } from "./created.ts";
import type { DraftInput } from "./new_record.ts";
import {
  anyKeyOf,
  type Demand,
  executiveOf,
  keyRing,
  keysFor,
  othersFor,
  type SigningKey,
} from "./signing_keys.ts";
import { words } from "./words.ts";

export interface Prepared {
  readonly draft: Draft;
  /** The predicted outcomes. They can cover only the first records. */
  readonly forecast: DryRun["records"];
  /** The chosen keys, each with its possible replacements. */
  readonly choices: readonly (SigningKey & { readonly others: readonly SigningKey[] })[];
}

export interface KeyPreference {
  readonly unlocked: readonly SigningKey[];
  /** The user's replacements of one public key by another, oldest first. */
  readonly swaps: readonly (readonly [from: string, to: string])[];
}

const maxRounds = 8;

export const isAccepted = ({ code }: { code: string }) => code === "E_OK";

/** The forecast starts with the `earlier` records, which are not part of the draft. */
export async function prepare(
  input: DraftInput,
  { unlocked, swaps }: KeyPreference,
  context: SigningContext,
  signal: AbortSignal,
  earlier: Draft["records"] = [],
): Promise<Prepared> {
  const preferred = new Set(unlocked.map(({ key }) => key));
  const picked = new Set(input.keys);
  for (const [from, to] of swaps) picked.add(to).delete(from);
  const loadKeys = keyRing(context.times.createdAtMs, signal);
  const named = [input.by, ...(input.signers ?? [])].map((one) =>
    typeof one === "string" ? anyKeyOf(one) : one,
  );
  let demands = input.records.map(({ signers = [] }) => [
    ...named,
    ...signers.map((one) => (typeof one === "string" ? executiveOf(one) : one)),
  ]);
  let keys = await loadKeys(demands.flat());
  // An agent's key meets the rule's requirements of its principal, but not those of the principal's policy.
  const needsOwnKeys = ({ oid, met, policy }: Requirement) =>
    oid !== input.onBehalf?.principal || policy || !met;
  const choose = () =>
    demands.map((ofRecord) => {
      const chosen = keysFor(ofRecord, keys, preferred, picked);
      // Only a signer can send a request, so a user who has none of the required keys signs in addition.
      const canAsk = chosen.some(({ key }) => unlocked.some((own) => own.key === key));
      return canAsk || !context.hasInbox ? chosen : [...chosen, ...unlocked.slice(0, 1)];
    });

  // A record's reviewed state can depend on the ids of earlier records, so rebuilding must not change those.
  const heads: Partial<RecordHead>[] = input.records.map(() => ({
    nonce: crypto.getRandomValues(new Uint8Array(16)),
  }));
  const predict = async (chosen: readonly SigningKey[][]) => {
    const draft = build(input, chosen, heads, context);
    const records = [...earlier, ...draft.records];
    const forecast = input.skipsDryRun ? [] : await forecastOf({ ...draft, records }, signal);
    return { draft, forecast };
  };

  for (let round = 1; ; round += 1) {
    const chosen = choose();
    let { draft, forecast } = await predict(chosen);
    demands = demands.map((known, at) => [
      ...known,
      ...(forecast[earlier.length + at]?.requirements.filter(needsOwnKeys) ?? []),
    ]);
    // Dependent records share their signers, so that the last signer can submit all of them in order.
    // One that is submitted before its dependency would spend its id. Independent records keep their own
    // signers, so that they disclose nothing between parties.
    const linked = areLinked(draft);
    const shared = [...new Set(demands.filter((_, at) => linked[at]).flat())];
    demands = demands.map((known, at) => (linked[at] ? shared : known));
    keys = await loadKeys(demands.flat());
    if (round < maxRounds && keyList(chosen) !== keyList(choose())) continue;
    // The reviewed state can also depend on the signers, so it is bound last.
    for (const [at, head] of heads.entries()) {
      const subject = forecast[earlier.length + at]?.missing_expectation;
      if (!subject) continue;
      head.expects = [{ subject, version: 0n }];
      ({ draft, forecast } = await predict(chosen));
    }
    return {
      draft,
      forecast: await Promise.all(forecast.map(asSubmitted(draft))),
      choices: choicesOf(chosen.flat(), demands.flat(), keys),
    };
  }
}

/** A node's pages may not contact a connector, so they disprove no hazard. */
const hazardsHere: typeof hazardsOf = async (outcome, chainId) =>
  canSignHere ? hazardsOf(outcome, chainId) : (outcome.hazards ?? []);

/** A dry run only reports a missing expectation, whereas the ledger refuses the record. */
const asSubmitted =
  ({ chainId }: Draft) =>
  async (outcome: DryRun["records"][number]): Promise<typeof outcome> =>
    isAccepted(outcome) && outcome.missing_expectation
      ? { ...outcome, code: "E_CONFLICT", ...inOwnWords(words().unbound), effects: [], consequences: [] }
      : { ...outcome, hazards: await hazardsHere(outcome, chainId) };

/** Predicts a draft from a file or the inbox. The node refuses this to a signer whom the rules do not require. */
export async function check(draft: Draft, signal?: AbortSignal): Promise<Prepared> {
  const forecast = await forecastOf(draft, signal).catch((fault) => {
    if (fault.code === "E_NOT_PARTY" || fault.code === "E_LIMIT") return [];
    throw fault;
  });
  return { draft, forecast: await Promise.all(forecast.map(asSubmitted(draft))), choices: [] };
}

/**
 * The node refuses the whole dry run if one record accesses a subject that the caller cannot read. The records are then
 * predicted separately, up to the first that depends on another.
 */
async function forecastOf(draft: Draft, signal?: AbortSignal): Promise<DryRun["records"]> {
  const { records } = draft;
  const run = (some: Draft["records"]) =>
    dryRun(thisNode(signal), { ...draft, records: some }).then((answer) => answer.records);
  return run(records).catch(async (fault) => {
    if (records.length === 1 || fault.code !== "E_NOT_PARTY") throw fault;
    if (areLinked(draft).includes(true))
      return forecastOf({ ...draft, records: records.slice(0, -1) }, signal);
    const forecast: DryRun["records"] = [];
    for (const record of records) forecast.push(...(await run([record])));
    return forecast;
  });
}

/** For each record, whether it depends on another, or another on it. */
const areLinked = ({ records }: Draft) =>
  records.map((one) => records.some((other) => dependsOn(one, other) || dependsOn(other, one)));

const keyList = (chosen: readonly SigningKey[][]) =>
  chosen.map((keys) => keys.map(({ key }) => key)).join(";");

function choicesOf(all: readonly SigningKey[], demands: readonly Demand[], keys: readonly SigningKey[]) {
  const chosen = keys.filter((key) => all.includes(key));
  return chosen
    .map((key) => ({ ...key, others: othersFor(key, chosen, demands, keys) }))
    .filter(({ others }) => others.length > 0);
}

function build(
  { records, by, onBehalf }: DraftInput,
  chosen: readonly SigningKey[][],
  heads: readonly Partial<RecordHead>[],
  { chainId, times }: SigningContext,
): Draft {
  const created: string[] = [];
  const built = records.map(({ body, fields }, at) => {
    const keys = chosen[at] ?? [];
    const own = keys.filter(({ oid }) => oid === by);
    // Only the author's key represents a principal, and contracts require an executive one.
    const author = own.find(({ usage }) => onBehalf && ["cdo", "officer"].includes(usage)) ?? own[0];
    if (!author) throw pageError("E_KEY_UNKNOWN", words().noKey(by));
    const type = recordTypes.find((known) => known.body.name === body)?.body as MessageType<object>;
    const view = typeof fields === "function" ? fields(created) : fields;
    const head = { author: bytesOf(author.key), signers: keys.map(({ key }) => bytesOf(key)), ...times };
    const bytes = buildRecord(type, fromView(type, view as Json), { ...head, ...heads[at], onBehalf });
    created.push(toHex(createdBy(readRecord(bytes))));
    return bytes;
  });
  return newDraft(chainId, built, new Map(chosen.flat().map(({ key, oid }) => [key, oid])));
}
