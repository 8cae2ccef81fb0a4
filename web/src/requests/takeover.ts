// A draft names its keys, so a colleague who takes a request over drafts it again, and the other signers sign anew.

import { type LedgerRecord, missingSigners, toHex } from "circula";
import { decode, toView } from "circula/internal";
import { bytesOf } from "../draft/context.ts";
import { createdBy, dependsOn } from "../draft/created.ts";
import { executesOnce, keysOf, totalOf } from "../draft/money_requests.ts";
import type { DraftProps, NewRecord } from "../draft/new_record.ts";
import type { OwnKey } from "../draft/own_keys.ts";
import { keyIn } from "../draft/review/proven.ts";
import type { Fetched, LoadedRequest } from "./load.ts";
import { words } from "./words.ts";

export type Takeover = DraftProps;

/** The own policy needs more keys than the draft names, as when it took effect after the drafting. */
export const lacksSigners = ({ forecast, context }: LoadedRequest) =>
  forecast.some(({ requirements }) =>
    requirements.some(({ oid, met, policy }) => policy && !met && oid === context.oid),
  );

/**
 * Undefined if the user has no key in the role of a missing one. "blocked" if the old request could still take effect
 * beside the new one, or has conditions that a new draft would lose.
 */
export function takeoverOf(of: LoadedRequest, keys: readonly OwnKey[]): Takeover | "blocked" | undefined {
  const { group, state, context, missing, forecast } = of;
  const named = group.flatMap(({ record }) => keysOf(record));
  const isOwn = (key: string) => keys.some((own) => own.key === key);
  const deputyFor = (key: string) => {
    const { oid, usage } = keyIn(state, key);
    return keys.find((own) => oid === context.oid && own.usage === usage && !named.includes(own.key));
  };
  const absent = missing.find((key) => !isOwn(key) && deputyFor(key));
  if (!absent && !(lacksSigners(of) && missing.some(isOwn))) return undefined;

  const affected: Fetched[] = [];
  for (const one of group) {
    const follows = affected.some(({ record }) => dependsOn(one.record, record));
    if (!absent || follows || keysOf(one.record).includes(absent)) affected.push(one);
  }
  const ownerOf = ({ record }: Fetched) => keyIn(state, toHex(record.fields.author)).oid;
  const [first] = affected;
  const by = first && ownerOf(first);
  if (!by) return undefined;
  // A buyer adds its hold to the new contract when it signs that.
  const records = affected.flatMap((one) => (ownerOf(one) === by ? one.record : []));
  const kept = group.filter((one) => !affected.includes(one));
  const skipsDryRun =
    forecast.length === 0 || records.some((record) => kept.some((one) => dependsOn(record, one.record)));
  const losesCondition = records.some(({ fields }) =>
    fields.expects.some(
      ({ subject }) => skipsDryRun || !new TextDecoder().decode(subject).startsWith("reviewed/"),
    ),
  );
  const mayDecline = ({ draft }: Fetched) =>
    missingSigners(draft).some((key) => keyIn(state, key).oid === context.oid) &&
    keys.some(({ key, usage }) => ["officer", "cdo"].includes(usage) || missingSigners(draft).includes(key));
  const isHarmless = (one: Fetched) =>
    executesOnce(one.record) ||
    affected.some((other) => mayDecline(other) && dependsOn(one.record, other.record));
  if (losesCondition || !affected.every((one) => mayDecline(one) || isHarmless(one))) return "blocked";

  const { on_behalf: principal, delegation: mandate } = first.record.fields;
  return {
    by,
    records: records.map((record) => again(record, records, state)),
    keys: named.map((key) => (key === absent ? (deputyFor(key)?.key ?? key) : key)),
    replaces: { requests: affected.filter(mayDecline), reason: words().takeover.reason },
    onBehalf: principal ? { principal, mandate } : undefined,
    skipsDryRun,
    total: totalOf(records, state),
  };
}

/** The same body and roles. References to the earlier records get their new ids. */
function again(record: LedgerRecord, all: readonly LedgerRecord[], state: LoadedRequest["state"]): NewRecord {
  const type = record.bodyType as NonNullable<LedgerRecord["bodyType"]>;
  const roles = keysOf(record).map((key) => keyIn(state, key));
  const fields = (created: readonly string[]) => {
    const body = created.reduce(
      (hex, id, at) => hex.replaceAll(toHex(createdBy(all[at] as LedgerRecord)), id),
      toHex(record.fields.body),
    );
    return toView(type, decode(type, bytesOf(body)));
  };
  const signers = roles.map(({ oid = "", usage = "" }) => ({
    oid,
    usages: [usage],
    count: roles.filter((other) => other.oid === oid && other.usage === usage).length,
  }));
  return { body: type.name, fields, signers } as NewRecord;
}
