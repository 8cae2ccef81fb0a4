import { expect, test } from "vitest";
import { parseUnitPrice, unitPriceText } from "../../src/values/unit_price.ts";

test.each([
  [70_000n, "0.0007 CNY"],
  [0n, "0.00 CNY"],
  [1n, "0.00000001 CNY"],
  [1_500_000n, "1.5 JPY"],
  [2_000_000n, "2 JPY"],
])("%s millionths of a minor unit are %s", (micros, text) => {
  expect(unitPriceText(micros, text.slice(-3))).toBe(text);
  expect(parseUnitPrice(text, text.slice(-3))).toBe(micros);
});

test.each(["", ".5", "-1", "0,5", "1e-4", "0.000000001", "1 USD"])(
  '"%s" is not a unit price in CNY',
  (text) => {
    expect(() => parseUnitPrice(text, "CNY")).toThrow("expected a unit price");
  },
);
