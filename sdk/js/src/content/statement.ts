// What an organisation earned, or what went through an account, out of a proven history.
//
// Opening and lines give the closing amount, and each running total is the one before with its lines: rows that no
// ledger could have written are refused.
import { AccountState, IncomeBooked, IncomeState, Posted } from "../generated/messages.ts";
import type { BundleFacts, HistoryEvent } from "../proof/bundle_facts.ts";
import { contentAs } from "../proof/subject.ts";
import { LedgerError } from "../values/problem.ts";

/** By posting time, the second not in it. */
export interface StatementPeriod {
  readonly fromMs: bigint;
  readonly toMs: bigint;
}

interface Statement<Booked> {
  readonly owner: string;
  readonly currency: string;
  /** Absent for all time. */
  readonly period?: StatementPeriod;
  readonly openingMinor: bigint;
  readonly closingMinor: bigint;
  /** False if the history has entries outside the period. */
  readonly coversAllEntries: boolean;
  /** The total of all periods, or the balance, at the bundle's block. */
  readonly latestMinor: bigint;
  /** `entry` is the index in the log of what booked these lines. */
  readonly entries: readonly { readonly entry: bigint; readonly booked: Booked }[];
}

export interface IncomeStatement extends Statement<IncomeBooked> {
  readonly of: "income";
}

export interface AccountStatement extends Statement<Posted> {
  readonly of: "account";
  /** avail, susp, claw, due, bank or fund */
  readonly account: string;
  readonly exchange: string;
}

/** Undefined unless the bundle proves a period or all of an income's or account's history. */
export function statementOf(facts: BundleFacts): IncomeStatement | AccountStatement | undefined {
  const { question } = facts;
  if (question.ask !== "period" && question.ask !== "history") return undefined;
  const period = question.ask === "period" && { period: { fromMs: question.fromMs, toMs: question.toMs } };
  const [kind, first = "", second = "", third = ""] = facts.subject.split("/");
  const { value } = facts;
  const scope = {
    coversAllEntries: BigInt(facts.events.length) === (value?.count ?? 0n),
    latestMinor:
      (value &&
        (contentAs(IncomeState, value.content)?.total_minor ??
          contentAs(AccountState, value.content)?.balance_minor)) ??
      0n,
  };
  if (kind === "income") {
    const read = entriesOf(facts, (event) => {
      const booked = contentAs(IncomeBooked, event.content);
      return booked && { booked, amounts: booked.lines, totalMinor: booked.total_minor };
    });
    return { of: "income", owner: first, currency: second, ...period, ...scope, ...read };
  }
  if (kind === "account") {
    const read = entriesOf(facts, (event) => {
      const booked = contentAs(Posted, event.content);
      return booked && { booked, amounts: booked.lines, totalMinor: booked.balance_minor };
    });
    const [owner = "", exchange = ""] = second.split("@");
    return { of: "account", account: first, owner, exchange, currency: third, ...period, ...scope, ...read };
  }
  return undefined;
}

interface Row<Booked> {
  readonly booked: Booked;
  readonly amounts: readonly { readonly amount_minor: bigint }[];
  readonly totalMinor: bigint;
}

function entriesOf<Booked>(
  { events, before }: BundleFacts,
  read: (event: HistoryEvent) => Row<Booked> | undefined,
): Pick<Statement<Booked>, "openingMinor" | "closingMinor" | "entries"> {
  const rowOf = (event: HistoryEvent) => {
    const row = read(event);
    if (!row) throw new LedgerError("E_PROOF", `event ${event.seq} is not one of such a history`);
    return row;
  };
  const openingMinor = before ? rowOf(before).totalMinor : 0n;
  let closingMinor = openingMinor;
  const entries = events.map((event) => {
    const { booked, amounts, totalMinor } = rowOf(event);
    closingMinor = amounts.reduce((sum, { amount_minor }) => sum + amount_minor, closingMinor);
    if (closingMinor !== totalMinor) {
      throw new LedgerError(
        "E_PROOF",
        `event ${event.seq}: the total is ${totalMinor}, but the lines add up to ${closingMinor}`,
      );
    }
    return { entry: event.entry, booked };
  });
  return { openingMinor, closingMinor, entries };
}
