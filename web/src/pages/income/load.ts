import { postingTimes } from "../../ledger/history.ts";
import type { Line } from "../../ledger/income/lines.ts";
import { askNames } from "../../ledger/known_names.ts";
import type { KnownNames } from "../../ledger/Named.tsx";
import { ledgerTime } from "../../ledger/queries.ts";
import { fetchProof } from "../../proof/check.ts";
import type { Proven } from "../../proof/checked.ts";
import { type ProofState, stateOf } from "../../proof/use_proof.ts";
import { boundsOf, momentsOf, monthAfter, monthOf } from "../../statements/periods.ts";

export interface Payee {
  readonly oid: string;
  readonly currency: string;
  /** Keeps this payee and currency in links. */
  readonly query: Record<string, string>;
}

/** A supervisor selects another organisation with `org`. */
export function payeeIn(query: URLSearchParams, reader: string): Payee {
  const oid = query.get("org") ?? reader;
  const currency = query.get("currency") ?? "CNY";
  return { oid, currency, query: { currency, ...(oid !== reader && { org: oid }) } };
}

export const incomeSubject = ({ oid, currency }: Payee) =>
  `income/${encodeURIComponent(oid)}/${encodeURIComponent(currency)}`;

export interface Statement extends Payee {
  readonly period: string;
  /** The proof has not reached the period's end. */
  readonly isOpen: boolean;
  readonly file: string;
  readonly proof: ProofState;
  /** Absent unless the proof is valid and covers this payee and period. */
  readonly proven: Proven | undefined;
  /** The proven lines, with the posting times that the node reports. */
  readonly lines: readonly Line[];
  /** The time of the proof's block. */
  readonly nowMs: number;
  readonly names: KnownNames;
}

/** Reads the amounts from the proof itself. The default period is this month, or the previous one while this is empty. */
export async function loadIncome(
  payee: Payee,
  period: string | undefined,
  signal: AbortSignal,
  { withNames = true } = {},
): Promise<Statement> {
  const nowMs = await ledgerTime(signal);
  const load = (wanted: string) => loadPeriod(payee, wanted, nowMs, signal, withNames);
  const guessed = await load(period ?? monthOf(nowMs));
  if (period) return guessed;
  const statement = monthOf(guessed.nowMs) === guessed.period ? guessed : await load(monthOf(guessed.nowMs));
  return statement.proven?.income?.lines.length === 0 ? load(monthAfter(statement.period, -1)) : statement;
}

async function loadPeriod(
  payee: Payee,
  period: string,
  reportedMs: number,
  signal: AbortSignal,
  withNames: boolean,
): Promise<Statement> {
  const subject = incomeSubject(payee);
  const checked = await periodProof(subject, period, signal);
  const nowMs = Number(checked.proven?.timeMs ?? reportedMs);
  const proven = checked.proven?.income?.lines ?? [];
  const named = withNames ? proven : [];
  const [lines, names] = await Promise.all([
    dated(proven, subject, period, signal),
    askNames(
      named.flatMap(({ party, exchange }) => [exchange, party]),
      named.map(({ product }) => product),
    ),
  ]);
  return { ...payee, ...checked, period, isOpen: nowMs < momentsOf(period).toMs, lines, nowMs, names };
}

export async function periodProof(subject: string, period: string, signal: AbortSignal) {
  const { file, checked } = await fetchProof(
    `/v1/proofs/${subject}?${new URLSearchParams(boundsOf(period))}`,
    signal,
  );
  const isCovered = covers(checked.proven, subject, period);
  return { file, proof: stateOf(file, checked, isCovered), proven: isCovered ? checked.proven : undefined };
}

/** A proof of absence covers every period. */
function covers(proven: Proven | undefined, subject: string, period: string): boolean {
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
