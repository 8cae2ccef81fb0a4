// Whether an organisation's income has exactly the lines that a sale, a refund or a guarantee gives it.
import { equalBytes, toHex } from "../crypto/bytes.ts";
import { type IncomeBooked, IncomeLine, type MoneyPlace } from "../generated/messages.ts";
import { encode } from "../wire/message.ts";
import type { Guarantee } from "./agreement.ts";
import { topUps } from "./guarantee.ts";
import { type ProvenSubjects, versionOf } from "./proven_agreements.ts";
import { asProof, idsOf, linePlace, type Recomputed, recompute } from "./recompute.ts";
import { differs, type RecordedEvent } from "./recorded_event.ts";
import { refund } from "./refund.ts";
import type { IncomeNode } from "./sale.ts";

interface ExpectedLine {
  readonly place: string;
  readonly line: Omit<IncomeLine, "went">;
}

/** Of the sale itself; `organisation` is whose income it is. E_PROOF. */
export function checkIncome({ nodes }: Recomputed, organisation: string, booked: IncomeBooked): void {
  const expected = nodes.flatMap((node) =>
    node.lines.flatMap((line, number) => expectedLine(node, number, line.amount, organisation)),
  );
  compare(expected, booked);
}

/** Of a refund: `amounts` are those of all refunds of the sale, in their order, up to the one that is meant. */
export function checkRefund(
  event: RecordedEvent,
  subjects: ProvenSubjects,
  amounts: readonly bigint[],
  organisation: string,
  booked: IncomeBooked,
): void {
  if (amounts.length === 0) compare([], booked);
  const refunds = amounts.map((amount, at) => ({
    amount,
    booked: at === amounts.length - 1 ? booked : undefined,
  }));
  checkRefunds(event, subjects, refunds, organisation);
}

/** Of all refunds of the sale in one pass. Those without `booked` only change the counters. */
export function checkRefunds(
  event: RecordedEvent,
  subjects: ProvenSubjects,
  refunds: readonly { readonly amount: bigint; readonly booked: IncomeBooked | undefined }[],
  organisation: string,
): void {
  const { nodes, counters } = recompute(event, subjects);
  const [sale] = nodes;
  if (!sale) throw differs("event", "the sale is missing");
  for (const { amount: refunded, booked } of refunds) {
    const expected = asProof(() => refund(sale, refunded, counters), "refund").flatMap(({ node, lines }) =>
      lines.flatMap(({ number, amount }) => expectedLine(node, number, -amount, organisation)),
    );
    if (booked) compare(expected, booked);
  }
}

/** Nothing when the line is somebody else's. */
function expectedLine(
  node: IncomeNode,
  number: number,
  amount: bigint,
  organisation: string,
): ExpectedLine[] {
  const line = node.lines[number];
  if (!line || line.kind === "royalty" || line.payee !== organisation) return [];
  return [
    {
      place: linePlace(node, number),
      line: {
        path: node.path,
        line: number,
        ...idsOf(node),
        step: line.step,
        kind: line.kind,
        for_party: line.for,
        amount_minor: amount,
        earned_minor: 0n,
      },
    },
  ];
}

function compare(expected: readonly ExpectedLine[], booked: IncomeBooked): void {
  const went = placeOf(booked);
  expected.forEach(({ place, line }, i) => {
    const found = booked.lines[i];
    if (!found) throw differs(place, "the line is missing");
    if (equalBytes(encode(IncomeLine, { ...line, went }), encode(IncomeLine, found))) return;
    throw differs(place, `computed ${line.amount_minor}, booked ${found.amount_minor}`);
  });
  if (booked.lines.length > expected.length)
    throw differs("lines", "more lines are booked than the event produces");
}

/** Where all lines of a record went: on the exchange suspense is as good as an account. */
function placeOf({ exchange, lines }: IncomeBooked): MoneyPlace {
  if (exchange === "") return "reported";
  return lines[0]?.went === "suspense" ? "suspense" : "account";
}

/**
 * Of a closed period, by the guarantees of the versions that the lines name, and by what each line says that its party
 * had earned. `subjects` has those that `subjectsNeeded(booked.lines)` names.
 */
export function checkTopUps(subjects: ProvenSubjects, organisation: string, booked: IncomeBooked): void {
  const seen = new Set<string>();
  booked.lines.forEach((line, number) => {
    const place = `lines[${number}]`;
    if (line.agreement.length !== 16) throw differs(place, "invalid agreement id");
    const { state, terms } = versionOf(line, subjects, place);
    const last = state.versions.findLastIndex(({ from_s }) => from_s <= booked.event_time_s) + 1;
    if (last !== line.version)
      throw differs(place, "the period was not closed under the latest agreement version");
    const key = `${toHex(line.agreement)} ${line.line}`;
    if (seen.has(key)) throw differs(place, "duplicate line");
    seen.add(key);
    if (!isGuaranteed(line, terms.guarantees ?? [], organisation)) {
      throw differs(place, `no guarantee yields the amount ${line.amount_minor}`);
    }
  });
}

/** The line has the amount of one side, and names the other one. */
function isGuaranteed(line: IncomeLine, guarantees: readonly Guarantee[], organisation: string): boolean {
  const { amount_minor, earned_minor, for_party } = line;
  const isReceived = amount_minor > 0n;
  const [party, guarantor] = isReceived ? [organisation, for_party] : [for_party, organisation];
  const amount = isReceived ? amount_minor : -amount_minor;
  return topUps(guarantees, new Map([[party, earned_minor]])).some(
    (owed) => owed.party === party && owed.guarantor === guarantor && owed.amount === amount,
  );
}
