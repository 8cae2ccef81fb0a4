import { beforeEach, expect, test, vi } from "vitest";
import { figure, money, roughMoney, share, shortMoney, unitPrice } from "../src/amount.ts";
import { csvRows } from "../src/components/Table.tsx";
import { chooseLanguage } from "../src/language.ts";
import { amountColumn } from "../src/ledger/columns.tsx";

beforeEach(() => {
  vi.stubGlobal("localStorage", {});
  chooseLanguage("en");
});

test("keeps every cent of amounts that no floating point number holds", () => {
  expect(figure("9007199254740993", "CNY")).toBe("90,071,992,547,409.93");
  expect(figure("-5", "CNY")).toBe("−0.05");
  expect(figure("1500", "JPY")).toBe("1,500");
  expect(money("123450", "CNY")).toBe("1,234.50\u00a0CNY");
});

test("writes yuan in Chinese, and the codes of other currencies", () => {
  expect(shortMoney("24000000", "CNY")).toBe("240,000.00\u00a0CNY");
  chooseLanguage("zh");
  expect(money("-123450", "CNY")).toBe("−1,234.50元");
  expect(money("123450", "USD")).toBe("1,234.50\u00a0USD");
  expect(unitPrice("70000", "CNY")).toBe("0.0007元");
  expect(roughMoney(12_634_000_000n, "CNY")).toBe("1.26亿元");
});

test.each([
  ["999900", "9,999.00元"],
  ["1000000", "1万元"],
  ["10000000", "10万元"],
  ["1250000", "1.25万元"],
  ["1250100", "12,501.00元"],
  ["15000000000", "1.5亿元"],
  ["15001000000", "15,001万元"],
])("shortens a price of %s fen only without loss", (fen, text) => {
  chooseLanguage("zh");
  expect(shortMoney(fen, "CNY")).toBe(text);
});

test("keeps currency codes in Chinese CSV files", () => {
  chooseLanguage("zh");
  const columns = ["CNY", () => "CNY"].map((currency) => amountColumn("金额", String, currency));
  expect(columns.flatMap(({ title, show }) => [title, show("123450")])).toEqual([
    "金额（元）",
    "1,234.50",
    "金额",
    "1,234.50元",
  ]);
  expect(csvRows(columns, ["123450"])).toEqual([
    ["金额 (CNY)", "金额"],
    ["1234.50", "1234.50 CNY"],
  ]);
});

test("shows shares exactly", () => {
  expect(share(700_000)).toBe("70%");
  expect(share("333333")).toBe("33.3333%");
  expect(share(50)).toBe("0.005%");
});
