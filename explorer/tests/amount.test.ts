import { beforeEach, expect, test, vi } from "vitest";
import { figure, money, share } from "../src/amount.ts";

beforeEach(() => {
  vi.stubGlobal("localStorage", {});
  vi.stubGlobal("navigator", { language: "en" });
});

test("keeps every cent of amounts that no floating point number holds", () => {
  expect(figure("9007199254740993", "CNY")).toBe("90,071,992,547,409.93");
  expect(figure("-5", "CNY")).toBe("−0.05");
  expect(figure("1500", "JPY")).toBe("1,500");
  expect(money("123450", "CNY")).toBe("1,234.50\u00a0CNY");
});

test("shows shares exactly", () => {
  expect(share(700_000)).toBe("70%");
  expect(share("333333")).toBe("33.3333%");
  expect(share(50)).toBe("0.005%");
});
