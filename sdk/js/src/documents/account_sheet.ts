// What went through an account at an exchange.
import type { AccountStatement } from "../content/statement.ts";
import type { MoneyCause } from "../generated/messages.ts";
import type { BundleFacts } from "../proof/bundle_facts.ts";
import { amountText } from "../values/amount.ts";
import { type DocumentLanguage, word } from "../values/words.ts";
import type { Beside } from "./beside.ts";
import { dayText, figure, periodValues, type Values } from "./texts.ts";

export function accountValues(
  { isSettled }: BundleFacts,
  statement: AccountStatement,
  beside: Beside,
  language: DocumentLanguage,
): Values {
  const { owner, exchange, account, currency, period, openingMinor, closingMinor, entries } = statement;
  let balanceMinor = openingMinor;
  const [sums, lines] = [{ in: 0n, out: 0n }, [] as Values[]];
  for (const { entry, booked } of entries) {
    for (const { amount_minor, counter } of booked.lines) {
      sums[amount_minor < 0n ? "out" : "in"] += amount_minor;
      balanceMinor += amount_minor;
      const other = /^(?:account\/[^/]*|position)\/([^@/]*)/.exec(counter)?.[1];
      const postedMs = beside.timesMs.get(entry);
      lines.push({
        what: word(language, "money", causeName(account, booked.cause, amount_minor, counter)),
        entry: String(entry),
        amount: figure(amount_minor, currency),
        balance: figure(balanceMinor, currency),
        ...(other !== undefined && { party: beside.named(other) }),
        ...(postedMs !== undefined && { date: dayText(postedMs) }),
      });
    }
  }
  return {
    owner: beside.named(owner),
    exchange: beside.named(exchange),
    account: word(language, "accounts", account),
    currency,
    ...(period && { period: periodValues(period.fromMs, period.toMs) }),
    opening: amountText(openingMinor, currency),
    in: amountText(sums.in, currency),
    out: amountText(sums.out, currency),
    closing: amountText(closingMinor, currency),
    open: !isSettled,
    count: String(lines.length),
    has_lines: lines.length > 0,
    lines,
  };
}

/** What is owed grows when a deposit is taken back; money becomes less. */
function causeName(account: string, cause: MoneyCause, amountMinor: bigint, counter: string): string {
  if (counter.startsWith("position/")) return "move";
  if (counter.startsWith("cycle/")) return "clearing";
  if (counter.startsWith("seizure/")) return "seizure";
  if (counter.startsWith("waiver/")) return "waiver";
  const isDebt = account === "claw" || account === "due";
  return cause === "funds_in" && amountMinor < 0n !== isDebt ? "funds_back" : cause;
}
