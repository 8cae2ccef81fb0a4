// Plans the rows of a bank statement, together with what the bank's clerks have decided about them.
import { type LedgerRecord, missingSigners } from "circula";
import { returnSuffix } from "circula/internal";
import type { Who } from "../../api_types.ts";
import { pageError } from "../../components/errors/explain.ts";
import { proveNames } from "../../draft/prove_names.ts";
import { pendingRequests } from "../../draft/requests.ts";
import { nameIn } from "../../draft/review/proven.ts";
import {
  type BankLine,
  credited,
  findLines,
  saveLines,
  type Unavailable,
  withLines,
} from "../../draft/transfers/lines.ts";
import {
  describes,
  digestIn,
  isSameText,
  transferIn,
  transferKinds,
} from "../../draft/transfers/transfer.ts";
import type { Portal } from "../../portal/client.ts";
import { draftStages, isOwn } from "./batches.ts";
import type { RowProblem } from "./definition.ts";
import { type PlannedRow, type PlanOptions, planRows } from "./plan.ts";
import { type InputRow, scalarCell } from "./rows.ts";
import type { Check, Stages } from "./StageCycle.tsx";
import { plannedBody, recordBody } from "./stages.ts";
import { words } from "./words.ts";

/** A clerk's decision about a payer. Without a member, it rejects the remembered choice. */
export interface Assignment {
  readonly member: string;
  readonly match: BankLine["match"];
}

/** A credit whose payer's name identifies no member, or that was returned. */
export interface Unmatched {
  readonly row: PlannedRow;
  readonly line: BankLine;
  /** The codes of the likely members. */
  readonly proposed: readonly string[];
  readonly isShared: boolean;
  readonly portal: Portal | undefined;
}

export interface Statement extends Stages {
  readonly rows: PlannedRow[];
  readonly unmatched: readonly Unmatched[];
  readonly unavailable: Unavailable | undefined;
}

/** The ledger accepts 256 open requests of an organisation, whose other work needs some too. */
const maxRequests = 240;

const textOf = ({ cells }: InputRow, name: string) => scalarCell(cells[name]).text;
/** A file without payers needs another choice of columns instead. */
const doubtOf = ({ problems: [first, other], cells }: PlannedRow): RowProblem | undefined =>
  !other && "member_name" in cells && (first?.problem === "unknown_payer" || first?.cause === "no_payer")
    ? first
    : undefined;
const keyOf = ({ reference, currency, amount, date }: BankLine) =>
  [digestIn(reference), currency, amount, date].join();

const lineOf = (row: PlannedRow): BankLine => ({
  reference: row.label,
  currency: row.amount?.currency ?? "",
  amount: textOf(row, "amount"),
  date: textOf(row, "value_date"),
  payer: textOf(row, "member_name").replaceAll(/\s+/g, " ").replaceAll(/\p{C}/gu, "").slice(0, 200),
  member: "",
  match: "none",
  status: "open",
});

function hold(row: PlannedRow, waiting: string): void {
  Object.assign(row, { status: "waiting", waiting, problems: [], step: undefined });
}

/** A choice applies again only while the ledger shows that the deposit of that choice belongs to the member. */
async function sharedState(exchange: string, rows: readonly PlannedRow[], signal: AbortSignal) {
  const digests = rows.map(({ label }) => digestIn(label));
  const payers = rows.flatMap(
    (row) => (doubtOf(row) && doubtOf(row)?.cause !== "shared_name" && lineOf(row).payer) || [],
  );
  return withLines(exchange, async (portal) => {
    const { lines, choices } = await findLines(portal, { digests, payers }, signal);
    const chosen = choices.filter(({ match }) => match === "chosen");
    const confirmed = await credited(portal, chosen, signal, { toMember: true });
    return {
      stored: new Map(lines.map((line) => [keyOf(line), line])),
      remembered: new Map(confirmed.map(({ payer, member }) => [payer, member])),
    };
  });
}

/** `assignments` are by row number. */
export async function planStatement(
  options: PlanOptions,
  input: readonly InputRow[],
  assignments: ReadonlyMap<number, Assignment>,
  who: Who,
  job: Check,
): Promise<Statement> {
  let plan = await planRows(options, input, job);
  const pending = job.context.hasInbox ? await pendingRequests(who.oid, job.signal) : [];
  const requested = pending.flatMap(({ record }) => transferIn(record) ?? []);
  const isRequested = (row: PlannedRow) =>
    requested.some(
      (one) =>
        recordBody(one.record) === plannedBody(row) ||
        (one.kind === "deposit" && one.exchange === row.exchange && describes(lineOf(row), one)),
    );
  const isOpen = (row: PlannedRow) => (row.problems.length === 0 ? Boolean(row.step) : Boolean(doubtOf(row)));

  const doubtful = new Map<number, Omit<Unmatched, "row">>();
  const listed = new Set<number>();
  const portalOf = new Map<string, Portal>();
  let unavailable: Unavailable | undefined;
  for (const [exchange, rows] of Map.groupBy(
    plan.rows.filter(({ exchange, status }) => exchange && status !== "done"),
    (row) => row.exchange ?? "",
  )) {
    const state = await sharedState(exchange, rows, job.signal);
    const shared = typeof state === "string" ? undefined : state;
    if (typeof state === "string") unavailable = state;
    else portalOf.set(exchange, state.portal);
    const added: BankLine[] = [];
    for (const row of rows.filter((one) => !isRequested(one))) {
      const [line, doubt] = [lineOf(row), doubtOf(row)];
      const status = shared?.stored.get(keyOf(line))?.status;
      if (status === "open") listed.add(row.row);
      // A listed line with another problem must remain removable.
      if (!doubt && status !== "returned" && !(status === "open" && !isOpen(row))) continue;
      if (status !== "open" && status !== "returned") added.push(line);
      const member = shared?.remembered.get(line.payer);
      const assignment =
        assignments.get(row.row) ?? (member ? { member, match: "remembered" as const } : undefined);
      doubtful.set(row.row, {
        line: status === "returned" ? { ...line, status } : { ...line, ...assignment },
        proposed: doubt?.detail.split(", ").filter(Boolean) ?? [],
        isShared: doubt?.cause === "shared_name",
        portal: shared?.portal,
      });
    }
    if (shared) await saveLines(shared.portal, added);
  }

  const exchanges = new Map(plan.rows.map(({ row, exchange = "" }) => [row, exchange]));
  const withMember = (one: InputRow): InputRow => {
    const member = doubtful.get(one.row)?.line.member;
    return member ? { ...one, cells: { ...one.cells, member, exchange: exchanges.get(one.row) ?? "" } } : one;
  };
  if ([...doubtful.values()].some(({ line }) => line.member))
    plan = await planRows(options, input.map(withMember), job);
  const { rows, times } = plan;
  for (const row of rows) {
    const line = doubtful.get(row.row)?.line;
    if (line?.member) row.fixed = row.fixed.filter(({ problem }) => problem !== "other_name");
    if (!isOpen(row)) continue;
    if (isRequested(row)) hold(row, "requested");
    else if (line && !line.member) hold(row, line.status === "returned" ? "returned_to_payer" : "unmatched");
  }

  const own = rows.filter((row) => isOwn(row, who));
  const drafted = await draftStages(own, { ...job, kind: "deposits", times });
  const byBody = new Map<string, PlannedRow>(own.map((row) => [plannedBody(row), row]));
  const rowOf = (record: LedgerRecord) => byBody.get(recordBody(record));
  let room = job.context.hasInbox ? maxRequests - pending.length : Infinity;
  const stages = transferKinds
    .flatMap((kind) => drafted.filter(({ name }) => name === kind))
    .map(({ name, drafts }) => ({
      name,
      drafts: drafts.flatMap((draft) => {
        if (missingSigners(draft).every((key) => job.unlocked.some((one) => one.key === key))) return draft;
        const records = draft.records.slice(0, Math.max(room, 0));
        room -= records.length;
        for (const row of draft.records.slice(records.length).flatMap((one) => rowOf(one) ?? []))
          hold(row, "later");
        return records.length > 0 ? { ...draft, records } : [];
      }),
    }));

  const lines = new Map<LedgerRecord, BankLine>();
  const records = stages.flatMap(({ drafts }) => drafts.flatMap((draft) => draft.records));
  const { state } = await proveNames(records, { forSigning: true });
  for (const record of records) {
    const [row, transfer] = [rowOf(record), transferIn(record, state)];
    if (!row || !transfer) continue;
    const { member = "", kind } = transfer;
    const match = kind !== "deposit" ? "payout" : textOf(row, "member") ? "code" : "name";
    const isRepeated = kind === "returned" && transfer.digest !== digestIn(row.label);
    const line: BankLine = doubtful.get(row.row)?.line ?? {
      ...lineOf(row),
      ...(isRepeated && { reference: row.label + returnSuffix }),
      member,
      match,
      status: listed.has(row.row) ? "open" : "closed",
    };
    // The node has found the member or the payout, so both are checked against their proofs.
    if (
      !describes(line, transfer) ||
      (line.match === "name" && !isSameText(textOf(row, "member_name"), nameIn(state, member)))
    )
      throw pageError("E_DRAFT", words().wrongPlan(row.row));
    lines.set(record, line);
  }
  return {
    rows,
    stages,
    unavailable,
    unmatched: rows.flatMap((row) => {
      const one = doubtful.get(row.row);
      return one ? { ...one, row } : [];
    }),
    lines: [...lines.values()],
    async share({ drafts }) {
      const signed = drafts.flatMap((draft) => draft.records);
      for (const [exchange, portal] of portalOf)
        await saveLines(
          portal,
          signed.flatMap((record) => (rowOf(record)?.exchange === exchange && lines.get(record)) || []),
        );
    },
  };
}
