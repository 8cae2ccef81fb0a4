// Stored vaults and written recovery codes must keep working, so their formats are checked against node:crypto.
import { createDecipheriv, hash, hkdfSync, scryptSync } from "node:crypto";
import { describe, expect, test } from "vitest";
import { passwordFault } from "../src/identity/site/new_password.ts";
import { newRecoveryCode, recoverySeed } from "../src/identity/site/recovery_code.ts";
import {
  deviceCredential,
  newSecret,
  passwordCredential,
  seal,
  unseal,
} from "../src/identity/site/sealing.ts";
import { type Application, confirmationCode } from "../src/joining/application.ts";

const hex = (bytes: Uint8Array = new Uint8Array()) => Buffer.from(bytes).toString("hex");
const hkdf = (secret: string, info: string, bytes: number) =>
  hex(new Uint8Array(hkdfSync("sha256", Buffer.from(secret, "hex"), "", info, bytes)));

describe("a recovery code", () => {
  const alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
  const secret = "f80102030405060708090a0b0c0d0e0f";
  const codeOf = (body: string) =>
    BigInt(`0x${body}${hash("sha256", Buffer.from(body, "hex")).slice(0, 6)}`)
      .toString(32)
      .replaceAll(/./g, (digit) => alphabet.charAt(Number.parseInt(digit, 32)));
  const code = codeOf(`${secret}00`);

  test.each([
    ["ed25519", "00", ""],
    ["sm2", "01", "01"],
  ] as const)("yields an officer key: %s", (scheme, mark, prefix) => {
    const seed = prefix + hkdf(secret + mark, "circula recovery code", 32);
    expect(hex(recoverySeed(codeOf(secret + mark)))).toBe(seed);
    expect(hex(recoverySeed(newRecoveryCode(scheme).join(" ")))).toHaveLength(seed.length);
    expect(newRecoveryCode(scheme)).not.toEqual(newRecoveryCode(scheme));
  });

  test("tolerates case, separators, full-width characters and similar letters", () => {
    const typed = [...code.toLowerCase()].join("－ ").replace("0", "o").replace("1", "l").replace("z", "ｚ");
    expect(recoverySeed(typed)).toEqual(recoverySeed(code));
  });

  test("is refused with any wrong, missing or extra character", () => {
    const variants = [...code].flatMap((own, at) =>
      [...alphabet.replace(own, ""), "", "U", "码", own + own].map((other) =>
        [...code].with(at, other).join(""),
      ),
    );
    expect(["", ...variants].filter(recoverySeed)).toEqual([]);
  });
});

describe("sealing", () => {
  const keys = [{ usage: "cdo", seed: new Uint8Array(32).fill(7) }];
  const secret = newSecret();
  const device = deviceCredential(secret);

  test("derives a key and a proof from the normalised password", async () => {
    const salt = Buffer.alloc(16, 3);
    const { key, token } = await passwordCredential("青山 ｈｏｒｓｅ", hex(salt));
    expect(hex(key) + token).toBe(
      hex(scryptSync("青山 horse", salt, 64, { N: 65_536, p: 2, maxmem: 2 ** 27 })),
    );
  });

  test("derives a token and a key from a device's secret", () => {
    expect(device.token + hex(device.key)).toBe(hkdf(secret, "circula site device", 64));
  });

  test("uses AES-256-GCM with a new nonce", async () => {
    const sealed = await seal(keys, device);
    const bytes = Buffer.from(sealed, "base64url");
    const cipher = createDecipheriv("aes-256-gcm", device.key, bytes.subarray(0, 12)).setAuthTag(
      bytes.subarray(-16),
    );
    const text = `${cipher.update(bytes.subarray(12, -16))}${cipher.final()}`;
    expect(JSON.parse(text)).toEqual([{ usage: "cdo", seed: "07".repeat(32) }]);
    expect(await seal(keys, device)).not.toBe(sealed);
    expect(await unseal(sealed, device)).toEqual(keys);
    await expect(unseal(sealed, deviceCredential(newSecret()))).rejects.toThrow();
  });
});

test.each([
  ["k7#pw2m!xq9", "short"],
  ["🐎🌙🍵🏔🚢🧭", "short"],
  ["Password123456", "common"],
  ["１２３４５６７８９０１２", "common"],
  ["1qaz2wsx3edc", "common"],
  ["horsehorsehorse", "common"],
  ["li13812345678", "common"],
  ["Li.Na@example.com1", "common"],
  ["k7#pw2m!xq9d", undefined],
  ["青山 correct horse", undefined],
])("the fault of the password %s is %s", (password, fault) => {
  expect(passwordFault(password, "li.na@example.com")).toBe(fault);
});

test("a confirmation code covers every key and usage that the approval registers", () => {
  const key = (usage: string, byte: string) =>
    ({ usage, public_key: byte.repeat(32) }) as Application["keys"][0];
  const codeOf = (kind: Application["kind"], ...others: Application["keys"][0][]) =>
    confirmationCode({ kind, keys: [key("system", "ab"), ...others] });
  // The app of release 0.4.0 shows these codes too.
  for (const code of [codeOf("key"), codeOf("join", key("cdo", "01"))])
    expect(code).toBe("ABAB ABAB ABAB ABAB");
  const others = [[], [key("cdo", "01")], [key("cdo", "02")], [key("officer", "01")]];
  expect(new Set(others.map((keys) => codeOf("key", ...keys))).size).toBe(others.length);
});
