import { ask, askForText } from "../../api.ts";
import { postingTimes } from "../../ledger/history.ts";
import { type Line, sumOf } from "../../ledger/income/lines.ts";
import { askNames } from "../../ledger/known_names.ts";
import type { KnownNames } from "../../ledger/Named.tsx";
import { checkProof } from "../../proof/check.ts";
import type { Checked, Proven } from "../../proof/checked.ts";
import { boundsOf, momentsOf, monthAfter, monthOf, monthsOf } from "./periods.ts";

export interface Statement {
  readonly period: string;
  /** Whether the period goes on. */
  readonly isOpen: boolean;
  readonly file: string;
  readonly checked: Checked;
  /** Whether the proof is of this income and period: a good one of something else is no answer. */
  readonly isAnswer: boolean;
  /** The proven lines, with the posting times that the node reports. */
  readonly lines: readonly Line[];
  readonly nowMs: string;
  /** Of a longer period. */
  readonly months: readonly Month[];
  readonly names: KnownNames;
}

export interface Month {
  readonly month: string;
  readonly amountMinor: bigint;
}

interface Asked {
  readonly oid: string;
  readonly currency: string;
  readonly signal: AbortSignal;
}

/**
 * The income of a period out of its proof, so that the page shows no figure that is not proven. Without a period it is
 * this month, or the last one as long as this one has nothing: who looks on the first wants to see what came.
 */
export async function loadIncome(wanted: string | undefined, asked: Asked): Promise<Statement> {
  const { ledger_time_ms } = await ask<{ ledger_time_ms: string }>("/v1/clock", { signal: asked.signal });
  const present = monthOf(ledger_time_ms);
  const statement = await loadPeriod(wanted ?? present, ledger_time_ms, asked);
  const { proven } = statement.checked;
  const isEmpty = proven?.version !== "0" && proven?.income?.lines.length === 0;
  return wanted || !isEmpty ? statement : loadPeriod(monthAfter(present, -1), ledger_time_ms, asked);
}

async function loadPeriod(period: string, nowMs: string, asked: Asked): Promise<Statement> {
  const present = monthOf(nowMs);
  const { oid, currency, signal } = asked;
  const { from, to } = boundsOf(period);
  const subject = `income/${encodeURIComponent(oid)}/${encodeURIComponent(currency)}`;
  const file = await askForText(`/v1/proofs/${subject}?${new URLSearchParams({ from, to })}`, { signal });
  const checked = await checkProof(file);
  const lines = await dated(checked.proven?.income?.lines ?? [], subject, period, signal);
  const months = monthsOf(period).filter((month) => month <= present);
  return {
    period,
    isOpen: to > `${present}-01`,
    file,
    checked,
    isAnswer: answers(checked.proven, `income/${oid}/${currency}`, period),
    lines,
    nowMs,
    months: months.length > 1 ? byMonth(months, lines) : [],
    names: await askNames(
      lines.flatMap(({ party, exchange }) => [exchange, party]),
      lines.map(({ product }) => product),
    ),
  };
}

/** Whether it is of this subject, and of this period if there is anything. */
export function answers(proven: Proven | undefined, subject: string, period: string): boolean {
  if (proven?.subject !== subject) return false;
  if (proven.version === "0") return true;
  const asked = momentsOf(period);
  const { fromMs, toMs } = (proven.income ?? proven.account)?.period ?? {};
  return fromMs === asked.fromMs && toMs === asked.toMs;
}

/** The proof places every line within the period, so a time outside it is discarded. */
async function dated(
  lines: readonly Line[],
  subject: string,
  period: string,
  signal: AbortSignal,
): Promise<Line[]> {
  if (lines.length === 0) return [];
  const times = await postingTimes(subject, signal, boundsOf(period));
  const { fromMs, toMs } = momentsOf(period);
  return lines.map((line) => {
    const postedMs = times.get(line.entry);
    return postedMs && fromMs <= postedMs && postedMs < toMs ? { ...line, postedMs } : line;
  });
}

/** Empty unless every line has a posting time, since the months would not add up to the total. */
function byMonth(months: readonly string[], lines: readonly Line[]): Month[] {
  if (lines.length === 0 || lines.some(({ postedMs }) => !postedMs)) return [];
  return months.map((month) => {
    const { fromMs, toMs } = momentsOf(month);
    return {
      month,
      amountMinor: sumOf(lines.filter(({ postedMs = 0n }) => fromMs <= postedMs && postedMs < toMs)),
    };
  });
}
