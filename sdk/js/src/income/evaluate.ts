// What agreements give each payee of some sales, refunds and closed periods (docs/reference/income.md).
import { LedgerError } from "../values/problem.ts";
import { type Counters, newCounters } from "./counters.ts";
import { earnedIn, type TopUp, topUps } from "./guarantee.ts";
import {
  type Accepted,
  type EventResult,
  type Outcome,
  type Refused,
  refundNode,
  type SharedNode,
  saleNode,
  sortedObject,
  stateOf,
} from "./outcome.ts";
import { refund } from "./refund.ts";
import { newRegister, type Register } from "./register.ts";
import { type IncomeNode, shareSale } from "./sale.ts";
import {
  type CloseEvent,
  type IncomeEvent,
  type RefundEvent,
  readScenario,
  type SaleEvent,
  type Scenario,
} from "./scenario.ts";

/** As a caller may write it: numbers are good as far as they are exact. */
export type Given<T> = T extends bigint
  ? bigint | number
  : T extends object
    ? { readonly [Name in keyof T]: Given<T[Name]> }
    : T;

/**
 * Takes a case of a file for `circula revenue evaluate`, and gives what stands there as `expected`, to the minor unit.
 * Agreements and events that are refused are left out, and their results have the reason.
 *
 * Throws a `LedgerError`: E_FORMAT when a field is missing, unknown or of another type, E_AMOUNT when a total leaves
 * 64 bits.
 */
export function evaluate(scenario: Given<Scenario>): Outcome {
  return outcomeOf(readScenario(withBigints(scenario), ""), "");
}

function withBigints(value: unknown): unknown {
  if (Number.isSafeInteger(value)) return BigInt(value as number);
  if (Array.isArray(value)) return value.map(withBigints);
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([name, member]) => [name, withBigints(member)]));
}

/** `place` is where the outcome stands in its document. */
export function outcomeOf({ agreements, events }: Scenario, place: string): Outcome {
  const register = newRegister();
  const registered = agreements.map((next) => {
    const { agreement, version } = next;
    const added = attempt(() => {
      register.add(next);
      return {};
    });
    return { agreement, version, ...added };
  });
  const books = newBooks(register);
  const results = events.map((event) => happen(event, books));
  for (const [payee, total] of books.totals) {
    if (total === BigInt.asIntN(64, total)) continue;
    throw new LedgerError("E_AMOUNT", "the total overflows 64 bits", `${place}totals.${payee}`);
  }
  const totals = [...books.totals].filter(([, total]) => total !== 0n);
  return { agreements: registered, results, totals: sortedObject(totals), state: stateOf(books.counters) };
}

function attempt<Result extends object>(action: () => Result): (Accepted & Result) | Refused {
  try {
    return { ok: true, ...action() };
  } catch (fault) {
    if (fault instanceof LedgerError) return { ok: false, error: fault.code };
    throw fault;
  }
}

interface PastSale {
  time: bigint;
  nodes: IncomeNode[];
}

/** What has happened so far. */
interface Books {
  readonly register: Register;
  readonly counters: Counters;
  /** Of all events; no two have one. */
  readonly ids: Set<string>;
  readonly sales: Map<string, PastSale>;
  readonly totals: Map<string, bigint>;
}

function newBooks(register: Register): Books {
  return { register, counters: newCounters(), ids: new Set(), sales: new Map(), totals: new Map() };
}

function happen(event: IncomeEvent, books: Books): EventResult {
  const { id } = event;
  const result = attempt(() => {
    if (books.ids.has(id)) throw new LedgerError("E_DUP_EVENT", `event ${id} already exists`, "id");
    if (event.type === "revenue") return { nodes: sell(event, books) };
    if (event.type === "refund") return { nodes: giveBack(event, books) };
    return { topups: close(event, books) };
  });
  if (result.ok) {
    books.ids.add(id);
    books.counters.keep();
  } else {
    books.counters.undo();
  }
  return { id, ...result };
}

function sell(event: SaleEvent, { register, counters, sales, totals }: Books): SharedNode[] {
  const nodes = shareSale(event, register.inForce, counters);
  sales.set(event.id, { time: event.time, nodes });
  for (const { lines } of nodes) {
    for (const { kind, payee, amount } of lines) if (kind !== "royalty") credit(totals, payee, amount);
  }
  return nodes.map(saleNode);
}

function giveBack(event: RefundEvent, { counters, sales, totals }: Books): SharedNode[] {
  const sale = sales.get(event.of)?.nodes[0];
  if (!sale) throw new LedgerError("E_UNKNOWN_EVENT", `unknown sale ${event.of}`, "of");
  const nodes = refund(sale, event.amount, counters);
  for (const { lines } of nodes) {
    for (const { line, amount } of lines) if (line.kind !== "royalty") credit(totals, line.payee, -amount);
  }
  return nodes.map(refundNode);
}

function close({ agreement, from, to }: CloseEvent, { register, sales, totals }: Books): TopUp[] {
  const rules = register.lastBefore(agreement, to);
  if (!rules || to <= from) {
    throw new LedgerError(
      "E_NO_AGREEMENT",
      `no version of ${agreement} is in force during the period`,
      "agreement",
    );
  }
  const nodes = [...sales.values()]
    .filter(({ time }) => from <= time && time < to)
    .flatMap((sale) => sale.nodes)
    .filter((node) => node.agreement === agreement);
  const owed = topUps(rules.guarantees ?? [], earnedIn(nodes));
  for (const { party, guarantor, amount } of owed) {
    credit(totals, party, amount);
    credit(totals, guarantor, -amount);
  }
  return owed;
}

function credit(totals: Map<string, bigint>, payee: string, amount: bigint): void {
  totals.set(payee, (totals.get(payee) ?? 0n) + amount);
}
