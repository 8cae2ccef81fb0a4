// The books of an exchange as they stood at the end of a month, and what was open then.

import type { Shape } from "circula";
import { to } from "../../address.ts";
import { sum } from "../../amount.ts";
import type { RelatedSubject } from "../../api_types.ts";
import { owedBefore } from "../../clearing/load.ts";
import { allPages } from "../../ledger/all_pages.ts";
import type { Contract } from "../../ledger/deal/contract.ts";
import { loadTasks, type TaskSubject } from "../../ledger/deal/next.ts";
import { ledgerTime } from "../../ledger/queries.ts";
import { wasCutShort } from "../../loaded.ts";
import { boundsOf, monthAfter, monthOf } from "../../statements/periods.ts";
import {
  type Account,
  balanceBefore,
  type Hold,
  heldBefore,
  type Unsettled,
  unsettledBefore,
} from "./before.ts";

type Payout = Shape<"PayoutState">;

export type OpenPayout = RelatedSubject<Payout>;

/** Money that a part of a deal has kept. */
export interface Held {
  readonly contract: string;
  readonly buyer: string;
  readonly amountMinor: bigint;
}

export interface Books {
  readonly month: string;
  /** Whether the month has ended. */
  readonly isOver: boolean;
  readonly exchange: string;
  readonly currency: string;
  /** The reader is the settlement bank. It cannot read contracts or holds, so `parts.available` includes held funds. */
  readonly isBank: boolean;
  /** Not in the month any more; for the present month the present. */
  readonly endMs: number;
  readonly nowMs: number;
  readonly pending: ReadonlyMap<string, TaskSubject<Contract>>;
  readonly unsettled: readonly Unsettled[];
  readonly payouts: readonly OpenPayout[];
  readonly held: readonly Held[];
  /** All at this exchange, in this currency, as they are today. */
  readonly accounts: readonly Account[];
  /** Otherwise there was too much to read: the bank's account is right, but counts and other sums lack something. */
  readonly isWhole: boolean;
  readonly parts: {
    readonly bank: bigint;
    readonly held: bigint;
    readonly transit: bigint;
    readonly fund: bigint;
    readonly suspense: bigint;
    /** Owed to other exchanges, net; undefined if the exchange had not joined clearing. */
    readonly clearing: bigint | undefined;
    /** The rest: the bank's account is the sum of its parts. */
    readonly available: bigint;
  };
}

interface Asked {
  readonly exchange: string;
  readonly currency: string;
  readonly isBank: boolean;
  /** "2026-05"; without one the month that is being closed. */
  readonly month: string | undefined;
}

export async function loadBooks(asked: Asked, signal: AbortSignal): Promise<Books> {
  const { exchange, currency, isBank } = asked;
  const nowMs = await ledgerTime(signal);
  const month = asked.month ?? closingMonth(nowMs);
  const dayAfter = boundsOf(month).to;
  const monthEndMs = Date.parse(`${dayAfter}T00:00:00+08:00`);
  const isOver = monthEndMs <= nowMs;
  const endMs = isOver ? monthEndMs : nowMs + 1;
  const related = <Fields>(kind: string) =>
    openAndRecent<Fields>(exchange, kind, isOver ? endMs : undefined, signal);
  const [pending, allAccounts, contracts, holds, payouts] = await Promise.all([
    isBank ? new Map<string, never>() : openContracts(exchange, signal),
    allPages<Account>(`/v1/related?to=org/${exchange}&kind=account&limit=1000`, signal),
    isBank ? [] : related<Contract>("contract"),
    isBank ? [] : related<Hold["fields"]>("hold"),
    related<Payout>("payout"),
  ]);
  const isHere = (one: { exchange: string; currency: string }) =>
    one.exchange === exchange && one.currency === currency;
  const open = payouts.filter(
    ({ fields }) =>
      isHere(fields) &&
      Number(fields.ordered_at_s) * 1000 < endMs &&
      (fields.status === "ordered" || Number(fields.ended_at_s) * 1000 >= endMs),
  );
  const signedLater = contracts.filter(({ fields }) => Number(fields.signed_at_s) * 1000 >= endMs);
  const laterDeals = new Set(signedLater.map(({ id }) => id));
  const accounts = allAccounts.filter(({ subject }) => subject.endsWith(`@${exchange}/${currency}`));
  const balanceOf = async (kind: AccountKind) => {
    const wanted = accountsOf(accounts, kind);
    return sum(await Promise.all(wanted.map((account) => balanceBefore(account, endMs, signal))));
  };
  const [bank, fund, suspense, clearing, held, unsettled] = await Promise.all([
    balanceOf("bank"),
    balanceOf("fund"),
    balanceOf("susp"),
    owedBefore(exchange, currency, dayAfter, signal),
    Promise.all(
      holds
        .filter(({ id, fields }) => isHere(fields) && !laterDeals.has(id.split("/")[0] ?? ""))
        .map(async (hold) => ({
          contract: hold.id.split("/")[0] ?? "",
          buyer: hold.fields.buyer,
          amountMinor: await heldBefore(hold, endMs, signal),
        })),
    ),
    Promise.all(
      contracts
        .filter(({ fields }) => isHere(fields))
        .map((contract) => unsettledBefore({ ...contract, ...pending.get(contract.id) }, endMs, signal)),
    ),
  ]);
  const transit = sum(open.map(({ fields }) => BigInt(fields.amount_minor)));
  const parts = { bank, held: sum(held.map(({ amountMinor }) => amountMinor)), transit, suspense, fund };
  return {
    month,
    isOver,
    exchange,
    currency,
    isBank,
    endMs,
    nowMs,
    pending,
    unsettled: unsettled.flat(),
    payouts: open,
    held: held.filter(({ amountMinor }) => amountMinor > 0n),
    accounts,
    isWhole: !wasCutShort(signal),
    parts: {
      ...parts,
      clearing,
      available: bank - parts.held - transit - suspense - fund - (clearing ?? 0n),
    },
  };
}

export const monthAddress = ({ exchange, currency, isBank, month }: Books, query = {}, other = month) =>
  to("month", other, { currency, ...(isBank && { exchange }), ...query });

export async function openContracts(exchange: string, signal: AbortSignal): Promise<Books["pending"]> {
  const contracts = await loadTasks<Contract>({ of: `org/${exchange}`, kind: "contract" }, signal);
  return new Map(contracts.map((one) => [one.id, one]));
}

export type AccountKind = "bank" | "fund" | "susp" | "avail";

export const accountsOf = (accounts: readonly Account[], kind: AccountKind) =>
  accounts.filter(({ subject }) => subject.startsWith(`account/${kind}/`));

/** Until the middle of a month people close the one before. */
const lastClosingDay = 15;

function closingMonth(nowMs: number): string {
  const month = monthOf(nowMs);
  const middleMs = Date.parse(`${month}-${lastClosingDay + 1}T00:00:00+08:00`);
  return nowMs < middleMs ? monthAfter(month, -1) : month;
}

/**
 * What was open at the end of a month is still open, or has changed since. The newest change comes first. Without an end
 * it is what is open now.
 */
async function openAndRecent<Fields>(
  exchange: string,
  kind: string,
  endMs: number | undefined,
  signal: AbortSignal,
) {
  type Found = RelatedSubject<Fields>;
  const all = `/v1/related?to=org/${exchange}&kind=${kind}`;
  const lists = await Promise.all([
    allPages<Found>(`${all}&limit=1000&open=1`, signal),
    // Short pages, since the rest of the last one is read for nothing.
    endMs ? allPages<Found>(`${all}&limit=200`, signal, ({ last }) => Number(last.time_ms) < endMs) : [],
  ]);
  return [...new Map(lists.flat().map((one) => [one.subject, one])).values()];
}
