import type { Shape } from "circula";
import type { Subject } from "../../api_types.ts";
import type { OperatedFields, OperationFields } from "../../ledger/operation/terms.ts";
import { ifFound, ifReadable, ledgerTime, readSubject } from "../../ledger/queries.ts";
import { isoDay } from "../../time.ts";
import { endMs, stageOf } from "./Stage.tsx";

export type OperationPage = Awaited<ReturnType<typeof loadOperation>>;
export type YearRow = NonNullable<OperationPage["years"]>[number];

const yearOf = (ms: number) => Number(isoDay(ms).slice(0, 4));
const requestsAtOnce = 16;

export async function loadOperation(typed: string, isSignedIn: boolean, signal: AbortSignal) {
  const read = <Fields>(key: string) => readSubject<Fields>(key, signal);
  const [operation, nowMs] = await Promise.all([
    read<OperationFields>(`operation/${encodeURIComponent(typed)}`),
    ledgerTime(signal),
  ]);
  const { id, fields } = operation;
  const grants = await Promise.all(
    fields.resources.map(({ grant }) => read<Shape<"GrantState">>(`grant/${grant}`)),
  );
  const products: Subject<OperatedFields>[] = [];
  while (products.length < fields.products.length) {
    const next = fields.products.slice(products.length, products.length + requestsAtOnce);
    products.push(...(await Promise.all(next.map((product) => read<OperatedFields>(`operated/${product}`)))));
  }

  const isRunning = stageOf(fields, nowMs) === "running";
  const [first, current, last] = [yearOf(Number(fields.from_s) * 1000), yearOf(nowMs), yearOf(endMs(fields))];
  const loadYear = async (year: number) => {
    const isDue = year <= last && (year < current || !isRunning);
    const [totals, filing] = await Promise.all([
      ifFound(read<Shape<"OperationYearState">>(`operation_year/${id}/${year}`)),
      isDue ? ifFound(read<Shape<"AttestationState">>(`filing/${id}/year_report/${year}`)) : undefined,
    ]);
    return { year, totals, filing, needsReport: isDue && filing?.fields.revoked_at_s !== "0" };
  };
  // A cap can be set in advance, and contracts can be settled after the term.
  const candidates = Array.from({ length: Math.max(current, last) - first + 1 }, (_, at) => first + at);
  const all = isSignedIn ? await ifReadable(Promise.all(candidates.map(loadYear))) : undefined;
  const years = all?.filter(({ year, totals }) => totals || year <= Math.min(current, last)).toReversed();
  return { operation, grants, products, years, nowMs, isRunning, current };
}
