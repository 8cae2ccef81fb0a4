// Builds the drafts of planned rows, and finds their signers and refusals with dry runs.
import {
  buildRecord,
  type Draft,
  type DryRun,
  dryRun,
  hazardsOf,
  type LedgerRecord,
  type MessageType,
  readRecord,
  recordTypes,
  type Shape,
  toHex,
} from "circula";
import { decode, fromBase64Url, newDraft } from "circula/internal";
import { thisNode } from "../../api.ts";
import type { Who } from "../../api_types.ts";
import { pageError } from "../../components/errors/explain.ts";
import { bytesOf, type SigningContext } from "../../draft/context.ts";
import { createdBy } from "../../draft/created.ts";
import { type Demand, keyRing, keysFor, type SigningKey } from "../../draft/signing_keys.ts";
import { words as draftWords } from "../../draft/words.ts";
import { subjectFields } from "../../ledger/queries.ts";
import { type Kind, rowProblem } from "./definition.ts";
import { type Job, type Plan, type PlannedRow, slices } from "./plan.ts";
import { matchesRow, type Stage, stageOf } from "./stages.ts";
import { words } from "./words.ts";

const maxDryRunRecords = 64;
const maxDraftRecords = 1000;
const maxDraftBytes = 900_000; // leaves room for framing and signatures
const maxRounds = 16;

type ReadyRow = PlannedRow & { readonly step: Shape<"ImportStep"> };

export const isOwn = (row: PlannedRow, who: Who): row is ReadyRow =>
  row.problems.length === 0 &&
  (row.step?.party ? row.step.party === who.oid : who.kinds.some((kind) => kind === row.step?.role));

const inEnvelopes = (records: readonly LedgerRecord[], maxRecords: number) =>
  slices(records, maxRecords, maxDraftBytes, ({ bytes }) => bytes.length);

export async function forecast(chainId: Uint8Array, all: readonly LedgerRecord[], { signal, progress }: Job) {
  const outcomes: DryRun["records"] = [];
  const run = async (records: readonly LedgerRecord[]) => {
    progress("rehearsing", outcomes.length, all.length);
    for (const outcome of (await dryRun(thisNode(signal), { ...newDraft(chainId, []), records })).records) {
      const [hazard] = await hazardsOf(outcome, chainId);
      outcomes.push(hazard ? { ...outcome, ...hazard, code: "E_HAZARD" } : outcome);
    }
  };
  for (const records of inEnvelopes(all, maxDryRunRecords)) {
    await run(records).catch(async (fault) => {
      // After a cosigned record, the node withholds results that involve the cosigner's private subjects.
      if (fault.code !== "E_NOT_PARTY") throw fault;
      for (const record of records) await run([record]);
    });
  }
  return outcomes;
}

interface Drafting extends Job {
  readonly kind: Kind;
  readonly times: Plan["times"];
  readonly context: SigningContext;
  readonly unlocked: readonly SigningKey[];
}

/** A row that the ledger would refuse gets a problem instead of a record. */
export async function draftStages(rows: readonly ReadyRow[], drafting: Drafting): Promise<Stage[]> {
  const groups = new Map<string, [ReadyRow, ...ReadyRow[]]>();
  for (const row of rows) {
    const key = [row.step.stage, row.step.cosigners].join();
    if (!groups.get(key)?.push(row)) groups.set(key, [row]);
  }
  const stages = new Map<string, Draft[]>();
  for (const group of groups.values()) {
    const { stage, usages } = group[0].step;
    const drafts = await new GroupDrafter(usages, drafting).draft(group);
    if (drafts.length > 0) stages.set(stage, [...(stages.get(stage) ?? []), ...drafts]);
  }
  return Array.from(stages, ([name, drafts]) => ({ name, drafts }));
}

/** All records get the same signers: the union of those that any of them requires. */
class GroupDrafter {
  readonly #of: Drafting;
  readonly #authorUsages: readonly string[];
  readonly #demands = new Map<string, Demand>();
  readonly #loadKeys: ReturnType<typeof keyRing>;
  /** By row, the number of today's attempts that the ledger refused. Each has spent a record id. */
  readonly #refusals = new Map<ReadyRow, bigint>();
  #keys: SigningKey[] = [];

  constructor(authorUsages: readonly string[], drafting: Drafting) {
    this.#of = drafting;
    this.#authorUsages = authorUsages;
    this.#loadKeys = keyRing(drafting.context.times.createdAtMs, drafting.signal);
  }

  async draft(rows: readonly ReadyRow[]): Promise<Draft[]> {
    const { oid, chainId } = this.#of.context;
    await this.#require([{ oid, usages: [...this.#authorUsages], count: 1 }]);
    // The first record usually reveals all signers, which saves a dry run of the others.
    await this.#settle(rows.slice(0, 1));
    const { records, outcomes } = await this.#settle(rows);
    for (const [at, { code, detail, message }] of outcomes.entries()) {
      if (code !== "E_OK")
        rows[at]?.problems.push({ ...rowProblem("", "refused", code, detail), ...(message && { message }) });
    }
    const empty = newDraft(chainId, [], new Map(this.#keys.map((one) => [one.key, one.oid])));
    const accepted = records.filter((_, at) => outcomes[at]?.code === "E_OK");
    return inEnvelopes(accepted, maxDraftRecords).map((some) => ({ ...empty, records: some }));
  }

  /** Returns whether the signers changed. */
  async #require(added: readonly Demand[]): Promise<boolean> {
    for (const demand of added) this.#demands.set([demand.oid, demand.usages, demand.count].join(), demand);
    const demands = [...this.#demands.values()];
    const before = this.#keys;
    this.#keys = keysFor(
      demands,
      await this.#loadKeys(demands),
      new Set(this.#of.unlocked.map(({ key }) => key)),
    );
    return this.#keys.length !== before.length || this.#keys.some((key) => !before.includes(key));
  }

  /** Repeats the dry run until the signers and ids no longer change. */
  async #settle(rows: readonly ReadyRow[]) {
    for (let round = 1; ; round += 1) {
      const built = rows.map((row) => ({ row, record: this.#build(row) }));
      const records = built.map(({ record }) => record);
      const outcomes = await forecast(this.#of.context.chainId, records, this.#of);
      let hasChanged = await this.#require(outcomes.flatMap(({ requirements }) => requirements));
      for (const { row, record } of built.filter((_, at) => outcomes[at]?.code === "E_REPLAY")) {
        const created = `${record.name === "PRODUCT" ? "product" : "asset"}/${toHex(createdBy(record))}`;
        if (await subjectFields(created, this.#of.signal)) continue; // by a concurrent import
        this.#refusals.set(row, (this.#refusals.get(row) ?? 0n) + 1n);
        hasChanged = true;
      }
      if (!hasChanged || round === maxRounds) return { records, outcomes };
    }
  }

  #build(row: ReadyRow): LedgerRecord {
    const { step, cells } = row;
    const { kind, times, context } = this.#of;
    const author = this.#keys.find(
      ({ oid, usage }) => oid === context.oid && this.#authorUsages.includes(usage),
    );
    if (!author) throw pageError("E_KEY_UNKNOWN", draftWords().noKey(context.oid));
    const type: MessageType<object> | undefined = recordTypes.find(
      (one) => one.type === step.type && one.version === step.version,
    )?.body;
    const body = fromBase64Url(step.body);
    const head = {
      ...times,
      createdAtMs: times.createdAtMs + (this.#refusals.get(row) ?? 0n),
      author: bytesOf(author.key),
      signers: this.#keys.map(({ key }) => bytesOf(key)),
      ...(step.nonce && { nonce: bytesOf(step.nonce) }),
    };
    const record = type && body && readRecord(buildRecord(type, decode(type, body), head));
    if (record && stageOf(kind, record) === step.stage && matchesRow(record, cells)) return record;
    throw pageError("E_DRAFT", words().wrongPlan(row.row));
  }
}
