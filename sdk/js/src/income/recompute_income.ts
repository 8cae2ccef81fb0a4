// An income statement computed again: each sale is shared by the agreements in force, each refund taken back from its
// lines, each guarantee applied, and every line compared. Sales, agreements and what parties had earned are taken as the
// node shows them; that the lines are complete and unaltered is what the statement's proof says.
import { ask, type LedgerNode } from "../client/node.ts";
import { fromBase64Url, toHex } from "../crypto/bytes.ts";
import { EventRefunded, IncomeBooked } from "../generated/messages.ts";
import type { BundleFacts } from "../proof/bundle_facts.ts";
import type { RecordEffect } from "../proof/receipt.ts";
import { contentAs, decodeEffect, decodeStateValue, type Effect, type StateValue } from "../proof/subject.ts";
import { checkIncome, checkRefund, checkTopUps } from "./booked_income.ts";
import { type Shared, subjectsNeeded } from "./proven_agreements.ts";
import { recompute } from "./recompute.ts";
import { differs, type RecordedEvent, readEvent } from "./recorded_event.ts";

interface HistoryRow {
  index: string;
  record: string;
  bytes: string;
}
interface ShownEffect {
  subject?: string;
  bytes?: string;
}

/** How many lines: all came out as they were booked. Throws E_PROOF with the place of the first that did not. */
export async function recomputeIncome(
  node: LedgerNode,
  statement: Pick<BundleFacts, "subject" | "events">,
): Promise<number> {
  const organisation = statement.subject.split("/")[1] ?? "";
  const subjects = new Map<string, { value?: StateValue }>();
  let lines = 0;
  for (const { entry, content } of statement.events) {
    const booked = contentAs(IncomeBooked, content);
    if (!booked) throw differs(statement.subject, `entry ${entry} is no income`);
    if (booked.cause === "period_close") {
      await gather(node, booked.lines, subjects);
      checkTopUps(subjects, organisation, booked);
    } else {
      const { sale, refunds } = await eventUntil(node, toHex(booked.event), entry);
      await gather(node, sale.nodes.values(), subjects);
      if (refunds.length === 0) checkIncome(recompute(sale, subjects), organisation, booked);
      else checkRefund(sale, subjects, refunds, organisation, booked);
    }
    lines += booked.lines.length;
  }
  return lines;
}

async function gather(
  node: LedgerNode,
  shared: Iterable<Shared>,
  subjects: Map<string, { value?: StateValue }>,
): Promise<void> {
  const versions = [...shared];
  await fetchMissing(node, subjectsNeeded(versions), subjects);
  await fetchMissing(node, subjectsNeeded(versions, subjects), subjects);
}

async function fetchMissing(
  node: LedgerNode,
  keys: readonly string[],
  subjects: Map<string, { value?: StateValue }>,
): Promise<void> {
  for (const key of keys) {
    if (subjects.has(key)) continue;
    const { value } = await ask<{ value: string }>(node, `/v1/subjects/${key}`);
    const read = decodeStateValue(key, bytesIn(value, key));
    if (read) subjects.set(key, { value: read });
  }
}

/** A sale, and the amounts of its refunds up to the one of this entry of the log. */
async function eventUntil(
  node: LedgerNode,
  event: string,
  entry: bigint,
): Promise<{ sale: RecordedEvent; refunds: bigint[] }> {
  const [settled, ...later] = await historyUntil(node, event, entry);
  if (!settled) throw differs(event, `the event does not know of entry ${entry}`);
  const { effects } = await ask<{ effects: ShownEffect[] }>(node, `/v1/records/${settled.record}`);
  const sale = readEvent(effects.map(shownEffect));
  if (sale.event !== event) throw differs(event, "the sale of this event is another");
  const refunds = later.map(({ bytes }) => {
    const refunded = contentAs(EventRefunded, effectIn(bytes, event).content);
    if (!refunded) throw differs(event, "the event has an effect that is no refund");
    return refunded.amount_minor;
  });
  return { sale, refunds };
}

async function historyUntil(node: LedgerNode, event: string, entry: bigint): Promise<HistoryRow[]> {
  const rows: HistoryRow[] = [];
  let path: string | undefined = `/v1/history/event/${event}?limit=1000&at=${entry + 1n}`;
  while (path !== undefined) {
    const page: { rows: HistoryRow[]; next?: string } = await ask(node, path);
    rows.push(...page.rows);
    path = page.next;
  }
  return rows.at(-1)?.index === `${entry}` ? rows : [];
}

function shownEffect({ subject, bytes }: ShownEffect): RecordEffect {
  return subject === undefined || bytes === undefined ? {} : { subject, effect: effectIn(bytes, subject) };
}

function effectIn(text: string, place: string): Effect {
  const effect = decodeEffect(bytesIn(text, place));
  if (!effect) throw differs(place, "the node shows no effect");
  return effect;
}

function bytesIn(text: string, place: string): Uint8Array {
  const bytes = fromBase64Url(text);
  if (!bytes) throw differs(place, "the node shows no base64url");
  return bytes;
}
