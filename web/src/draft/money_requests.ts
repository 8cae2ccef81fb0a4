// A bank's requests to record deposits and payouts, which need two of its staff under an approval policy.

import { type LedgerRecord, type Shape, toHex } from "circula";
import { parseObjectId } from "circula/internal";
import { money } from "../amount.ts";
import { unlockedKeys } from "../identity/keys.ts";
import { bodyOf, type SignatureRequest } from "./requests.ts";
import type { ProvenState } from "./review/proven.ts";

type Item = Pick<SignatureRequest, "id" | "record" | "requester">;

/** A dry run accepts at most 64 records. */
const maxBatch = 50;

const reportIn = (record: LedgerRecord) => {
  const { paid, returned } = bodyOf({ record }, "Payout") ?? {};
  return paid ?? returned;
};

export const isBankRecord = (record: LedgerRecord) => record.name === "FUNDS_IN" || Boolean(reportIn(record));

/** The ledger executes only one of two such records with the same body, because of their reference or their effect. */
export const executesOnce = (record: LedgerRecord) =>
  isBankRecord(record) ||
  Boolean(bodyOf({ record }, "PayoutRequest")?.order ?? bodyOf({ record }, "Hold")?.place);

export const keysOf = ({ fields }: LedgerRecord) => [fields.author, ...fields.signers].map(toHex);

const batchKey = ({ requester, record }: Item) =>
  [requester, record.name, record.fields.version, record.fields.created_at_ms, keysOf(record)].join();

/**
 * The request, and those that were drafted with it. A payout's return follows its debit, because a returned payout can no
 * longer be recorded as paid.
 */
export function batchOf<One extends Item>(one: One, pending: readonly One[]): One[] {
  const others = pending.filter(
    (other) => other.id !== one.id && isBankRecord(other.record) && batchKey(other) === batchKey(one),
  );
  const batch = [one, ...others];
  const returned = (item: One) => bodyOf(item, "Payout")?.returned?.payout;
  const payouts = new Set(batch.flatMap((item) => returned(item) ?? []));
  const debits = pending.filter(
    (item) =>
      item.requester === one.requester &&
      payouts.has(bodyOf(item, "Payout")?.paid?.payout ?? "") &&
      !batch.some(({ id }) => id === item.id),
  );
  return [...batch.filter((item) => !returned(item)), ...debits, ...batch.filter(returned)].slice(
    0,
    maxBatch,
  );
}

/** A colleague has drafted it again, but had no key that could decline it. */
export const isTakenOver = ({ record }: Item, pending: readonly Item[], reader: string) =>
  executesOnce(record) &&
  pending.some(
    ({ requester, record: { name, fields } }) =>
      requester === reader &&
      name === record.name &&
      fields.version === record.fields.version &&
      fields.created_at_ms > record.fields.created_at_ms &&
      toHex(fields.body) === toHex(record.fields.body),
  );

/** The user has given the first of the signatures, and has no key for the others. */
export function awaitsColleague({ record, signedBy, waitingFor }: SignatureRequest): boolean {
  const own = unlockedKeys().filter(({ key }) => keysOf(record).includes(key));
  return (
    isBankRecord(record) &&
    waitingFor.length > 0 &&
    own.length > 0 &&
    own.every(({ key }) => signedBy.includes(key))
  );
}

/** The sum of deposits, or of paid payouts. Undefined if there is any other record, or an amount is unproven. */
export function totalOf(records: readonly LedgerRecord[], state: ProvenState): string | undefined {
  const amounts = records.map((record): Pick<Shape<"FundsIn">, "amount_minor" | "currency"> | undefined => {
    const payout = bodyOf({ record }, "Payout")?.paid?.payout;
    return payout
      ? state(`payout/${toHex(parseObjectId(payout).id)}`)?.fields
      : bodyOf({ record }, "FundsIn");
  });
  const currency = amounts[0]?.currency;
  if (!currency || amounts.some((one) => one?.currency !== currency)) return undefined;
  return money(
    amounts.reduce((sum, one) => sum + BigInt(one?.amount_minor ?? 0), 0n),
    currency,
  );
}
