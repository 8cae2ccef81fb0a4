// Chooses signing keys that meet the requirements reported by a dry run.

import type { Requirement } from "circula";
import { isOrganisationCode } from "circula/internal";
import type { RelatedSubject } from "../api_types.ts";
import { relatedTo } from "../ledger/queries.ts";

export interface SigningKey {
  /** In hex. */
  readonly key: string;
  readonly oid: string;
  readonly usage: string;
  /** The start of its validity, by which colleagues can tell keys of one usage apart. */
  readonly sinceMs?: number;
}

interface KeyFields {
  readonly oid: string;
  readonly usage: string;
  readonly not_before_s: string;
  readonly not_after_s: string;
  readonly revoked_at_s: string;
}

type ListedKey = RelatedSubject<KeyFields>;

/** Answers with all keys that may sign at `nowMs`, the ledger's time, for whoever was asked for until then. */
export function keyRing(nowMs: bigint, signal: AbortSignal) {
  const known = new Map<string, readonly SigningKey[]>();
  const learn = async (oid: string) => {
    const listed = await relatedTo<KeyFields>(`org/${oid}`, ["key"], signal);
    known.set(oid, signingKeys(listed, nowMs));
  };
  return async (demands: readonly Demand[]): Promise<readonly SigningKey[]> => {
    // Who is asked may be "a regulator of region 35", which has no keys.
    const oids = new Set(demands.map(({ oid }) => oid).filter(isOrganisationCode));
    await Promise.all([...oids].filter((oid) => !known.has(oid)).map(learn));
    return [...known.values()].flat();
  };
}

function signingKeys(listed: readonly ListedKey[], nowMs: bigint): SigningKey[] {
  return listed
    .filter(({ fields }) => maySign(fields, nowMs / 1000n))
    .map(({ id, fields: { oid, usage, not_before_s }, last }) => ({
      key: id,
      oid,
      usage,
      sinceMs: Number(not_before_s) * 1000 || Number(last.time_ms),
    }));
}

function maySign({ usage, not_before_s, not_after_s, revoked_at_s }: KeyFields, now: bigint): boolean {
  const hasEnded = BigInt(not_after_s) !== 0n && BigInt(not_after_s) <= now;
  return usage !== "audit" && revoked_at_s === "0" && BigInt(not_before_s) <= now && !hasEnded;
}

/** An organisation that is to sign, with `count` keys of any of the usages. */
export type Demand = Pick<Requirement, "oid" | "usages" | "count">;

/** Who does the daily work comes first: officers' keys decide about the organisation itself. */
const usages = ["cdo", "finance", "officer", "system"];

export const anyKeyOf = (oid: string): Demand => ({ oid, usages, count: 1 });
export const executiveOf = (oid: string): Demand => ({ oid, usages: ["cdo", "officer"], count: 1 });

/** The fewest keys that meet all demands. Keys that the user `picked` come first, then the `preferred` ones. */
export function keysFor(
  demands: readonly Demand[],
  keys: readonly SigningKey[],
  preferred: ReadonlySet<string>,
  picked: ReadonlySet<string> = new Set(),
): SigningKey[] {
  const rank = ({ key, usage }: SigningKey) =>
    usages.indexOf(usage) - usages.length * (picked.has(key) ? 2 : Number(preferred.has(key)));
  const ordered = keys.toSorted((a, b) => rank(a) - rank(b));
  const chosen = new Set<SigningKey>();
  // A key that meets the narrowest demand may meet a wider one, too.
  for (const demand of demands.toSorted((a, b) => a.usages.length - b.usages.length)) {
    const fitting = ordered.filter((key) => fits(key, demand));
    const missing = demand.count - fitting.filter((key) => chosen.has(key)).length;
    for (const key of fitting.filter((key) => !chosen.has(key)).slice(0, Math.max(missing, 0)))
      chosen.add(key);
  }
  return [...chosen];
}

export const isMet = (demand: Demand, chosen: readonly SigningKey[]) =>
  chosen.filter((key) => fits(key, demand)).length >= demand.count;

const fits = (key: SigningKey, { oid, usages }: Demand) => key.oid === oid && usages.includes(key.usage);

/** The other keys that could sign in the place of one. */
export function othersFor(
  { key, oid }: SigningKey,
  chosen: readonly SigningKey[],
  demands: readonly Demand[],
  keys: readonly SigningKey[],
): SigningKey[] {
  const rest = chosen.filter((one) => one.key !== key);
  const own = demands.filter((demand) => demand.oid === oid);
  const couldSign = (other: SigningKey) => own.every((demand) => isMet(demand, [...rest, other]));
  const isChosen = (other: SigningKey) => chosen.some((one) => one.key === other.key);
  return keys.filter((other) => other.oid === oid && !isChosen(other) && couldSign(other));
}
