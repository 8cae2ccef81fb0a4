// From what somebody wants to a draft that names all who must sign it, as `circula draft` makes it.

import {
  type Answer,
  buildRecord,
  type Draft,
  type DryRun,
  dryRun,
  fetchNameProofs,
  fromHex,
  fromView,
  type Json,
  LedgerError,
  type LedgerNode,
  type MessageType,
  newDraft,
  readRecord,
  recordTime,
  recordTypes,
  signersOf,
  toHex,
} from "circula";
import { ask, thisNode } from "../api.ts";
import { createdBy } from "./created.ts";
import type { NewRecord, Wish } from "./new_record.ts";
import {
  anyKeyOf,
  type Demand,
  isMet,
  keyRing,
  keysFor,
  othersFor,
  ownersOf,
  type SigningKey,
} from "./signing_keys.ts";

export interface Prepared {
  readonly draft: Draft;
  /** What would happen now, record by record; of some drafts the node tells only the beginning. */
  readonly forecast: DryRun["records"];
  /** Whom a key was chosen for, and what could sign instead. */
  readonly signers: readonly (SigningKey & { readonly others: readonly SigningKey[] })[];
  /** Signatures that no key on the ledger can give: "a regulator of region 31" is no organisation. */
  readonly open: readonly Demand[];
}

/** Each names signers that the one before had missed. */
const mostRounds = 5;
const monthMs = 30n * 86_400_000n; // a scripted chain jumps by days

export async function prepare(
  wish: Wish,
  preferred: ReadonlySet<string>,
  signal: AbortSignal,
): Promise<Prepared> {
  const node = thisNode(signal);
  const [status, createdAtMs] = await Promise.all([
    ask<Answer<"getStatus">>("/v1/status", { signal }),
    recordTime(node),
  ]);
  const keysThatMeet = keyRing(BigInt(status.ledger_time_ms), signal);
  const chainId = fromHex(status.chain_id, 32) ?? new Uint8Array();
  const times = { createdAtMs, ...(status.clock === "scripted" && { expiresAtMs: createdAtMs + monthMs }) };

  const named = [wish.by, ...(wish.signers ?? [])].map(anyKeyOf);
  let demands = named;
  let keys = await keysThatMeet(demands);
  for (let round = 1; ; round += 1) {
    const chosen = keysFor(demands, keys, preferred);
    const author = chosen.find(({ oid }) => oid === wish.by);
    if (!author)
      throw new LedgerError("E_KEY_UNKNOWN", `${wish.by} has no key on the ledger that could sign`);
    const head = { author: bytesOf(author), signers: chosen.map(bytesOf), ...times };
    const oids = new Map(chosen.map(({ key, oid }) => [key, oid]));
    const draft = newDraft(chainId, build(wish.records, head), oids);
    const forecast = await forecastOf(draft, node);

    const asked = forecast.flatMap(({ requirements }) => requirements);
    const unasked = named.filter(({ oid }) => !asked.some((demand) => demand.oid === oid));
    demands = [...asked, ...unasked];
    keys = await keysThatMeet(demands);
    if (isSame(chosen, keysFor(demands, keys, preferred)) || round === mostRounds) {
      const signers = chosen.map((key) => ({ ...key, others: othersFor(key, chosen, demands, keys) }));
      const names = await fetchNameProofs(node, draft.records);
      const proofs = [...names.values()].flatMap(({ bundle }) => bundle ?? []);
      return {
        draft: { ...draft, proofs },
        forecast,
        signers,
        open: demands.filter((demand) => !isMet(demand, chosen)),
      };
    }
  }
}

/** The same of a draft that somebody else has made. Whose its keys are is for the ledger to say. */
export async function review(draft: Draft, signal: AbortSignal): Promise<Prepared> {
  const status = await ask<Answer<"getStatus">>("/v1/status", { signal });
  const [forecast, keys] = await Promise.all([
    forecastOf(draft, thisNode(signal)),
    ownersOf(signersOf(draft), BigInt(status.ledger_time_ms), signal),
  ]);
  return { draft, forecast, signers: keys.map((key) => ({ ...key, others: [] })), open: [] };
}

/**
 * What a record touches may be for its parties alone, and the records before it do not count as their consent. Then the
 * first one is asked about by itself.
 */
async function forecastOf(draft: Draft, node: LedgerNode): Promise<DryRun["records"]> {
  const [first, ...rest] = draft.records;
  const whole = dryRun(node, draft);
  const answer = await whole.catch((fault) => {
    if (!first || rest.length === 0 || fault.code !== "E_NOT_PARTY") throw fault;
    return dryRun(node, { ...draft, records: [first] });
  });
  return answer.records;
}

const bytesOf = ({ key }: SigningKey) => fromHex(key, 32) ?? new Uint8Array();

function isSame(a: readonly SigningKey[], b: readonly SigningKey[]): boolean {
  return a.length === b.length && a.every((key) => b.includes(key));
}

function build(wanted: readonly NewRecord[], head: Parameters<typeof buildRecord>[2]): Uint8Array[] {
  const created: string[] = [];
  return wanted.map(({ body, fields }) => {
    const row = recordTypes.find((known) => known.body.name === body);
    const type = row?.body as MessageType<object>;
    const view = typeof fields === "function" ? fields(created) : fields;
    const bytes = buildRecord(type, fromView(type, view as Json), head);
    created.push(toHex(createdBy(readRecord(bytes))));
    return bytes;
  });
}
