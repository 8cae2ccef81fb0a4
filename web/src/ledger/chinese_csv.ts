// A statement for a Chinese accountant. Programs should read the released form, in statement_csv.ts.
import { plainAmount } from "circula/internal";
import { csvText, textCell } from "../download.ts";
import { isoDay, type Milliseconds } from "../time.ts";
import type { KnownNames } from "./Named.tsx";
import { type Balances, type CsvLine, closingMs } from "./statement_csv.ts";

const header = [
  "记账日期",
  "摘要",
  "金额",
  "余额",
  "币种",
  "产品",
  "交易对方",
  "销售日期",
  "数据交易机构",
  "业务编号",
];

/** `what` must be in Chinese. */
export function chineseCsv(
  lines: readonly CsvLine[],
  currency: string,
  names: KnownNames,
  balances?: Balances,
): string {
  const day = (ms: Milliseconds | undefined) => (ms ? isoDay(ms) : "");
  const name = (id = "") => textCell(names.nameOf(id) ?? id);
  const unit = currency === "CNY" ? "人民币" : currency;
  const rows = lines.map((line) => [
    day(line.postedMs),
    line.what,
    plainAmount(line.amountMinor, currency),
    plainAmount(line.balanceMinor, currency),
    unit,
    name(line.product),
    name(line.party),
    day(line.soldMs),
    name(line.exchange),
    textCell(line.reference),
  ]);
  if (!balances) return csvText([header, ...rows]);
  const balance = (ms: Milliseconds | undefined, what: string, minor: bigint) =>
    header.map((_, at) => [day(ms), what, "", plainAmount(minor, currency), unit][at] ?? "");
  return csvText([
    header,
    balance(balances.period?.fromMs, "期初余额", balances.openingMinor),
    ...rows,
    balance(closingMs(balances), "期末余额", balances.closingMinor),
  ]);
}
