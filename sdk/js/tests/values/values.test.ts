import { describe, expect, it } from "vitest";
import { toHex } from "../../src/crypto/bytes.ts";
import { amountText, parseAmount, plainAmount } from "../../src/values/amount.ts";
import { accountDigest, referenceDigest, referenceForm } from "../../src/values/reference.ts";
import { parseTime, timeText, timeTextMs } from "../../src/values/time.ts";

describe("amounts", () => {
  it.each([
    [900_000_000n, "CNY", "9,000,000.00 CNY"],
    [-100_005n, "CNY", "-1,000.05 CNY"],
    [5n, "CNY", "0.05 CNY"],
    [123_450n, "JPY", "123,450 JPY"],
    [123_450n, "BHD", "123.450 BHD"],
    [2n ** 63n - 1n, "CNY", "92,233,720,368,547,758.07 CNY"],
    [123_450n, "QQQ", "123450 minor units QQQ"],
    [5n, "constructor", "5 minor units constructor"],
  ])("of %s minor units %s are %s", (minor, currency, text) => {
    expect(amountText(minor, currency)).toBe(text);
  });

  it("are read back to the cent, with and without commas", () => {
    for (const minor of [1n, 99n, 100_000n, 900_000_000n, 2n ** 63n - 1n]) {
      for (const currency of ["CNY", "JPY", "BHD"]) {
        expect(parseAmount(amountText(minor, currency), currency)).toBe(minor);
        expect(parseAmount(plainAmount(minor, currency), currency)).toBe(minor);
      }
    }
  });

  it.each([
    ["6000", "CNY", 600_000n],
    ["6,000", "CNY", 600_000n],
    ["6000.5", "CNY", 600_050n],
    ["6,000", "JPY", 6000n],
    ["6000", "BHD", 6_000_000n],
  ])("read %s %s in major units", (text, currency, minor) => {
    expect(parseAmount(text, currency)).toBe(minor);
  });

  it("refuse a comma that could mark three decimal places", () => {
    expect(() => parseAmount("1,234", "BHD")).toThrow("may have a decimal comma");
  });

  it.each([
    ["0,500", "may have a decimal comma"],
    ["1,23.00", "is no amount"],
    ["6.000", "has more than the 2 decimal places"],
    ["-1.00", "is no amount"],
    ["1e3", "is no amount"],
    ["0.00", "is nothing"],
    ["92,233,720,368,547,758.08", "is too much"],
    ["1.00 EUR", "is no amount in CNY"],
  ])("refuse %s, which %s", (text, why) => {
    expect(() => parseAmount(text, "CNY")).toThrow(`${why}`);
    expect(() => parseAmount(text, "CNY")).toThrow("type it as 1250000.00 or 1,250,000.00 CNY");
  });
});

describe("times", () => {
  it("are written at UTC+8, with a fraction only where there is one", () => {
    expect(timeTextMs(1_682_899_199_007n)).toBe("2023-05-01T07:59:59.007+08:00");
    expect(timeText(0n)).toBe("1970-01-01T08:00:00+08:00");
    expect(timeText(2n ** 62n)).toBe("9999-12-31T23:59:59+08:00");
    expect(timeText(-(2n ** 62n))).toBe("0001-01-01T00:00:00+08:00");
  });

  it("are read with any offset, and dates as their first second", () => {
    expect(parseTime("2023-05-01T00:00:00Z")).toBe(1_682_899_200n);
    expect(parseTime("2023-05-01T08:00:00+08:00")).toBe(1_682_899_200n);
    expect(parseTime("2023-04-30T18:30:00-05:30")).toBe(1_682_899_200n);
    expect(parseTime("2023-05-01")).toBe(1_682_870_400n);
    expect(parseTime("2024-02-29")).toBe(parseTime("2024-03-01") - 86_400n);
  });

  it.each([
    "2023-02-29",
    "2023-13-01",
    "2023-05-01T24:00:00Z",
    "2023-05-01 08:00:00Z",
    "0000-01-01",
    "1 May",
    "",
  ])('are not "%s"', (text) => {
    expect(() => parseTime(text)).toThrow("a time such as 2023-05-01T08:00:00+08:00");
  });
});

describe("references", () => {
  it("have one form however they are typed", () => {
    for (const text of ["T-17", " t – 17", "Ｔ－１７", "T\u200b-17\r\n", "t\u221217"])
      expect(referenceForm(text)).toBe("T-17");
    expect(referenceForm("Straße")).toBe(referenceForm("STRAẞE"));
    expect(() => referenceForm(" \u200b")).toThrow("a reference is empty");
  });

  it("have no digest if it would depend on the Unicode version", () => {
    for (const code of ["019B", "0264", "A7D3", "A7D5", "10791", "50000"]) {
      const text = `T-${String.fromCodePoint(Number.parseInt(code, 16))}`;
      expect(() => referenceDigest(text)).toThrow(`U+${code}`);
      expect(() => accountDigest(text, new Uint8Array(32))).toThrow(`U+${code}`);
    }
    expect(() => referenceDigest("\u{2ebf0}\u{3f000}")).not.toThrow();
  });

  it("are known to the ledger by their digests", () => {
    // printf %s T-17 | sha256sum
    expect(toHex(referenceDigest("t-17").digest)).toBe(
      "d819b809e35033007b02f75f869e6e7c9cab3edc65ed4877181cb4c95812bf73",
    );
    // printf %s ICBC4711 | openssl dgst -sha256 -mac HMAC -macopt hexkey:0101…01
    expect(toHex(accountDigest("icbc 4711", new Uint8Array(32).fill(1)).digest)).toBe(
      "cf822ebe1b772660ee94088df5e6a77a91a83d96ca1ff4be66228a0666e11217",
    );
  });
});
