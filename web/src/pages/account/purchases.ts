// The node's purchase report, checked against the proven lines of the available balance.
// cli/statements/purchase_statement.cpp applies the same checks, and writes the same CSV columns.
import type { Answer, Shape } from "circula";
import { plainAmount, purchaseWords } from "circula/internal";
import { sum } from "../../amount.ts";
import { ask } from "../../api.ts";
import { csvText, textCell } from "../../download.ts";
import { availableKey } from "../../funds/load.ts";
import { language } from "../../language.ts";
import { orderNumber } from "../../ledger/deal/order_number.ts";
import { fetchProof } from "../../proof/check.ts";
import type { Proven } from "../../proof/checked.ts";
import { type ProofState, stateOf } from "../../proof/use_proof.ts";
import { boundsOf } from "../../statements/periods.ts";
import { isoDay } from "../../time.ts";

export type Report = Answer<"getPurchaseReport">;
export type Line = Report["lines"][number];
type Label = keyof typeof purchaseWords.en;

export const label = (name: Label): string => purchaseWords[language()][name];

export interface Purchases {
  readonly proof: ProofState;
  /** Absent if it contradicts the proof, or the proof is invalid. */
  readonly report?: Report;
}

export async function loadPurchases(
  account: Pick<Report, "org" | "exchange" | "currency">,
  period: string,
  signal: AbortSignal,
): Promise<Purchases> {
  const bounds = boundsOf(period);
  const path = `/v1/proofs/${availableKey(account.org, account)}?${new URLSearchParams(bounds)}`;
  const { file, checked } = await fetchProof(path, signal);
  const { proven, position } = checked;
  if (!proven || !position?.block) return { proof: stateOf(file, checked, false) };
  const query = new URLSearchParams({ ...account, ...bounds, at: String(position.block.logSize) });
  const report = { ...(await ask<Report>(`/v1/reports/purchases?${query}`, { signal })), ...account };
  const isSound = agrees(report, proven);
  return { proof: stateOf(file, checked, isSound), ...(isSound && { report }) };
}

const fundsOf = (at: Report["opening"]) => BigInt(at.available_minor) + BigInt(at.reserved_minor);

/** The opening funds and the totals, which sum to the closing funds. */
export const movements = ({ opening, totals }: Report): [Label, bigint][] => [
  ["opening", fundsOf(opening)],
  ["deposits", BigInt(totals.deposits_minor)],
  ["total_income", BigInt(totals.income_minor)],
  ["spending", BigInt(totals.spending_minor)],
  ["refunds", BigInt(totals.refunds_minor)],
  ["payouts", BigInt(totals.payouts_minor)],
  ["total_other", BigInt(totals.other_minor)],
];

export const balances = ({ closing }: Report): [Label, bigint][] => [
  ["available", BigInt(closing.available_minor)],
  ["reserved", BigInt(closing.reserved_minor)],
  ["in_suspense", BigInt(closing.suspense_minor)],
  ["receivables", BigInt(closing.receivable_minor)],
  ["payables", BigInt(closing.payable_minor)],
];

function agrees(report: Report, { account, events }: Proven): boolean {
  const { opening, closing, lines } = report;
  const byEntry = new Map<string, bigint>();
  let balance = fundsOf(opening);
  for (const { entry, amount_minor, balance_minor } of lines) {
    balance += BigInt(amount_minor);
    if (balance !== BigInt(balance_minor)) return false;
    byEntry.set(entry, (byEntry.get(entry) ?? 0n) + BigInt(amount_minor));
  }
  const hasEveryPosting = events.every(({ index, fields }) => {
    const { cause = "", lines = [] } = fields as Partial<Shape<"Posted">>;
    // These can change a hold, which this proof does not cover.
    if (/^(hold|settle)/.test(cause)) return true;
    return (byEntry.get(index) ?? 0n) === sum(lines.map(({ amount_minor }) => BigInt(amount_minor ?? 0)));
  });
  return (
    hasEveryPosting &&
    BigInt(opening.available_minor) === (account?.openingMinor ?? 0n) &&
    BigInt(closing.available_minor) === (account?.closingMinor ?? 0n) &&
    balance === fundsOf(closing) &&
    balance === sum(movements(report).map(([, minor]) => minor))
  );
}

export const nameIn = ({ names }: Report, id = "") => names[id] || id;
export const numberOf = ({ order = "" }: Line) => orderNumber({ id: order, fields: {} });

/** The column of amounts sums to the closing funds. */
export function purchasesCsv(report: Report): string {
  const { currency } = report;
  const money = (minor: bigint | string) => plainAmount(BigInt(minor), currency);
  const total = (name: Label, figure = "", amount = "") => ["", label(name), "", "", "", amount, figure, ""];
  const opening = money(fundsOf(report.opening));
  return csvText([
    [
      ...(["date", "kind", "product", "party", "order"] as const).map(label),
      ...(["amount", "balance"] as const).map((name) => `${label(name)} (${currency})`),
      label("invoice"),
    ],
    total("opening", opening, opening),
    ...report.lines.map((line) => [
      isoDay(line.time_ms),
      label(line.kind),
      ...[line.product, line.party].map((id) => textCell(nameIn(report, id))),
      numberOf(line),
      money(line.amount_minor),
      money(line.balance_minor),
      line.invoice ? `sha256:${line.invoice}` : "",
    ]),
    ...[...movements(report).slice(1), ...balances(report)].map(([name, minor]) => total(name, money(minor))),
    total("scope"),
  ]);
}
