import { describe, expect, it } from "vitest";
import { parseJson } from "../src/wire/json_text.ts";

describe("JSON text", () => {
  it("is read with whole numbers exact, also behind a byte-order mark", () => {
    const text =
      '\ufeff{"a": [1, -2, 18446744073709551615, 1.5, true, null], "b": {"c\\u0064": "\\"\\\\"}, "__proto__": ""}';
    expect(parseJson(text)).toEqual(
      Object.assign(Object.create(null), {
        a: [1n, -2n, 18_446_744_073_709_551_615n, 1.5, true, null],
        b: { cd: '"\\' },
        ["__proto__"]: "",
      }),
    );
  });

  it.each([
    ['{"a": 1,\n "a": 2}', 'line 2, column 5: invalid JSON: duplicate key "a" in an object'],
    ['{"a": 1, "\\u0061": 2}', "duplicate key"],
    ["", "the input is empty"],
    ["{} {}", "something follows the end"],
    ['{"a": 1,}', "a key in quotes expected"],
    ["[1,]", "a value expected"],
    ["[01]", "] expected"],
    ["{'a': 1}", "a key in quotes expected"],
    ['"a\nb"', "has to be escaped"],
    ['"\\ud800"', "half a character"],
    ['"a\\"', "a text without its end"],
    ["[".repeat(33) + "]".repeat(33), "more than 32 levels"],
  ])("refuses %s", (text, why) => {
    expect(() => parseJson(text)).toThrow(why);
  });

  it("may have 32 levels", () => {
    expect(() => parseJson("[".repeat(32) + "]".repeat(32))).not.toThrow();
  });
});

it("limits the number of values", () => {
  const text = '[{}, "a", -1, true, null]';
  expect(parseJson(text, 6)).toHaveLength(5);
  expect(() => parseJson(text, 5)).toThrow("more than 5 JSON values");
});
