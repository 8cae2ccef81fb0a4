// An income statement computed again: each sale is shared by the agreements in force, each refund taken back from its
// lines, each guarantee applied, and every line compared. Sales, refunds and agreements are proven.
import type { LedgerNode } from "../client/node.ts";
import { provenSales, type SaleEntry } from "../client/proven_sales.ts";
import { proveSubject } from "../client/proven_subject.ts";
import { toHex } from "../crypto/bytes.ts";
import { EventRefunded, IncomeBooked } from "../generated/messages.ts";
import type { BundleFacts } from "../proof/bundle_facts.ts";
import { contentAs } from "../proof/subject.ts";
import { LedgerError } from "../values/problem.ts";
import { checkIncome, checkRefunds, checkTopUps } from "./booked_income.ts";
import { type ProvenSubjects, type Shared, subjectsNeeded } from "./proven_agreements.ts";
import { recompute } from "./recompute.ts";
import { differs, type RecordedEvent, readEvent } from "./recorded_event.ts";

/** An organisation's income from one sale, by log index. */
type SaleIncome = Map<bigint, IncomeBooked>;

/**
 * Returns the number of lines, all of which came out as they were booked. Throws E_PROOF with the place of the first that
 * did not. `progress` receives the number of lines so far.
 */
export async function recomputeIncome(
  node: LedgerNode,
  statement: Pick<BundleFacts, "subject" | "events">,
  policy: string,
  progress?: (lines: number) => void,
): Promise<number> {
  if (!policy) throw new LedgerError("E_USAGE", "pass the trust policy as the third argument", "policy");
  const organisation = statement.subject.split("/")[1] ?? "";
  const subjects = new Map<string, BundleFacts>();
  const gather = async (versions: readonly Shared[]) => {
    const missing = () => subjectsNeeded(versions, subjects).find((key) => !subjects.has(key));
    for (let key = missing(); key; key = missing())
      subjects.set(key, (await proveSubject(node, policy, key, { ask: "value" })).facts);
  };
  const incomes = new Map<string, SaleIncome>();
  const entries = new Map<bigint, string>();
  let lines = 0;
  for (const { entry, content } of statement.events) {
    const booked = contentAs(IncomeBooked, content);
    if (!booked) throw differs(statement.subject, `entry ${entry} is no income`);
    if (booked.cause === "period_close") {
      await gather(booked.lines);
      checkTopUps(subjects, organisation, booked);
      lines += booked.lines.length;
    } else {
      const event = toHex(booked.event);
      entries.set(entry, event);
      incomes.set(event, (incomes.get(event) ?? new Map()).set(entry, booked));
    }
  }
  for await (const { event, history } of provenSales(node, policy, entries)) {
    const income: SaleIncome = incomes.get(event) ?? new Map();
    const sale = readEvent(history[0]?.effects ?? []);
    if (sale.event !== event) throw differs(event, "the sale of this event is another");
    await gather([...sale.nodes.values()]);
    checkSale(sale, history, subjects, organisation, income);
    for (const booked of income.values()) lines += booked.lines.length;
    progress?.(lines);
  }
  return lines;
}

function checkSale(
  sale: RecordedEvent,
  history: readonly SaleEntry[],
  subjects: ProvenSubjects,
  organisation: string,
  income: SaleIncome,
): void {
  const [settled, ...refunded] = history.map(({ index }) => income.get(index));
  if (settled) checkIncome(recompute(sale, subjects), organisation, settled);
  const refunds = history.slice(1).map(({ onSale }, at) => {
    const refund = contentAs(EventRefunded, onSale.content);
    if (!refund) throw differs(sale.event, "the event has an effect that is no refund");
    return { amount: refund.amount_minor, booked: refunded[at] };
  });
  if (refunds.length > 0) checkRefunds(sale, subjects, refunds, organisation);
}
