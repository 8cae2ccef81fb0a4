// Requests each row's problems and next record from the node.
import { ask, type Shape } from "circula";
import { thisNode } from "../../api.ts";
import { columnNamed, limits, type RowProblem, rowProblem } from "./definition.ts";
import { type InputRow, jsonBytes, scalarCell } from "./rows.ts";

export type PlanOptions = Pick<Shape<"ImportRows">, "kind" | "language" | "fixes" | "exact_numbers">;
export type PlannedRow = Shape<"ImportRow"> & InputRow;

export interface Plan {
  readonly rows: PlannedRow[];
  /** Constant for a day, so that concurrent imports build identical records. */
  times: { readonly createdAtMs: bigint; readonly expiresAtMs: bigint };
}

export interface Job {
  readonly signal: AbortSignal;
  readonly progress: (activity: "checking" | "rehearsing" | "sending", done: number, total: number) => void;
}

export function slices<Item>(
  items: readonly Item[],
  maxItems: number,
  maxBytes: number,
  sizeOf: (item: Item) => number,
): Item[][] {
  const all: Item[][] = [];
  let bytes = 0;
  for (const item of items) {
    const last = all.at(-1);
    const size = sizeOf(item);
    const fits = last && last.length < maxItems && bytes + size <= maxBytes;
    bytes = fits ? bytes + size : size;
    if (fits) last.push(item);
    else all.push([item]);
  }
  return all;
}

export async function planRows(
  options: PlanOptions,
  input: readonly InputRow[],
  { signal, progress }: Job,
): Promise<Plan> {
  const node = thisNode(signal);
  const headers = new Headers(node.fetchOptions?.headers);
  // Rules 1 and 2 accept a title twice, so a lagging node must not report it as absent.
  if (columnNamed(options.kind, "title")) headers.set("Ledger-Min-Seq", "latest");
  node.fetchOptions = { ...node.fetchOptions, headers };
  const plan: Plan = { rows: [], times: { createdAtMs: 0n, expiresAtMs: 0n } };
  for (const part of slices(
    input,
    limits.request_rows,
    limits.request_bytes,
    ({ cells }) => jsonBytes(cells).length,
  )) {
    progress("checking", plan.rows.length, input.length);
    const body = jsonBytes({ ...options, rows: part.map(({ row, cells }) => ({ row, cells })) });
    const answer = await ask<Shape<"ImportPlan">>(node, "/v1/imports/plan", { method: "POST", body });
    plan.times = { createdAtMs: BigInt(answer.created_at_ms), expiresAtMs: BigInt(answer.expires_at_ms) };
    for (const [at, planned] of answer.rows.entries()) {
      const row = { ...planned, cells: part[at]?.cells ?? {} };
      for (const problem of part[at]?.problems ?? []) {
        // The reader knows why it could not convert a cell, whereas the planner sees only the text.
        const superseded = row.problems.findIndex(({ column }) => column && column === problem.column);
        if (superseded >= 0) row.problems.splice(superseded, 1);
        addProblem(row, problem);
      }
      plan.rows.push(row);
    }
  }
  reportDuplicates(plan.rows);
  // A reversal matters only if its deposit is recorded.
  return {
    ...plan,
    rows: plan.rows.filter(({ cells, problems }) => !("reversal" in cells) || problems.length > 0),
  };
}

function addProblem({ problems }: PlannedRow, added: RowProblem): void {
  if (!problems.some(({ column, problem }) => column === added.column && problem === added.problem))
    problems.push(added);
}

/** All duplicates are held back, so that the result does not depend on their order. */
function reportDuplicates(rows: readonly PlannedRow[]): void {
  const firstWith = new Map<string, PlannedRow>();
  const shared = new Set<string>();
  for (const row of rows) {
    for (const key of row.keys) {
      if (!firstWith.has(key)) firstWith.set(key, row);
      if (firstWith.get(key) !== row) shared.add(key);
    }
  }
  for (const row of rows) {
    const at = row.keys.findIndex((key) => shared.has(key));
    if (at < 0) continue;
    const column = row.key_columns?.[at] ?? "";
    // The first row's spelling gives all of them the same message.
    const value = scalarCell(firstWith.get(row.keys[at] ?? "")?.cells[column]).text;
    addProblem(row, rowProblem(column, "duplicate", value || row.label));
  }
}
