import type { RelatedSubject, Who } from "../../api_types.ts";
import { isSupervisor } from "../../ledger/access.ts";
import { allPages } from "../../ledger/all_pages.ts";
import { loadTasks, type Next } from "../../ledger/deal/next.ts";
import { ledgerTime } from "../../ledger/queries.ts";
import { type Duty, loadDuties } from "../../ledger/security/duties.ts";
import { type ExportTotals, loadTerms } from "../../ledger/security/exports.ts";

/** A task that asks for an attestation, with its subject. */
export type Missing = Next & {
  readonly id: string;
  readonly subject: string;
};

export interface YearTotals extends RelatedSubject<ExportTotals> {
  readonly exporter: string;
  readonly year: string;
}

const gatedKinds = "asset,product,order,contract,title_request,attestation,filing";

/** Null before rules 3. */
export async function loadSecurity(who: Who, signal: AbortSignal) {
  const terms = await loadTerms(signal);
  if (!terms) return null;
  const [nowMs, duties, subjects, totals] = await Promise.all([
    ledgerTime(signal),
    loadDuties(["open", "overdue"], signal),
    loadTasks({ kind: gatedKinds, ...(!isSupervisor(who) && { for: who.oid }) }, signal),
    allPages<RelatedSubject<ExportTotals>>("/v1/exports?limit=1000", signal),
  ]);
  const gates = subjects.flatMap(({ id, subject, tasks }) =>
    tasks.filter(({ scope }) => scope).map((task): Missing => ({ ...task, id, subject })),
  );
  // Several deals can wait for the same attestation.
  const distinct = new Map(gates.map((task) => [JSON.stringify([task.action, task.scope]), task]));
  const missing = [
    ...duties.filter(({ action }) => action === "assess_risk").map(asMissing),
    ...distinct.values(),
  ];
  return { terms, nowMs, duties, missing, totals: totals.map(withKeyParts).sort(byYearAndPersons) };
}

const asMissing = (duty: Duty): Missing => ({
  ...duty,
  actors: [duty.owed_by],
  optional: false,
  waiting: [],
  meanwhile: "duty_open",
  since: "",
  since_ms: "",
  overdue: duty.status === "overdue",
});

function withKeyParts(totals: RelatedSubject<ExportTotals>): YearTotals {
  const [, exporter = "", year = ""] = totals.subject.split("/");
  return { ...totals, exporter, year };
}

const byYearAndPersons = (a: YearTotals, b: YearTotals) =>
  Number(b.year) - Number(a.year) || Number(b.fields.persons) - Number(a.fields.persons);
