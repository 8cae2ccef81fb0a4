import { expect, it, onTestFinished, vi } from "vitest";
import { accessToken, tokenLifetimes } from "../../src/connector/token.ts";
import { toHex } from "../../src/crypto/bytes.ts";
import { publicKey, sign } from "../../src/crypto/ed25519.ts";
import { verifyWithJose } from "./jose.ts";

const key = new Uint8Array(32).fill(1);
const recipient = { chainId: new Uint8Array(32).fill(2), subject: "ct-73y92sn9xhshpq800rm2tznc8r", key };

it("signs a token that jose verifies, with a seed or a signer", async () => {
  vi.setSystemTime(1_800_000_000_900);
  onTestFinished(() => void vi.useRealTimers());
  const token = await accessToken(recipient, 60);
  const { protectedHeader, payload } = await verifyWithJose(token, recipient.chainId);
  expect(protectedHeader).toEqual({ alg: "EdDSA", typ: "circula-access+jwt", kid: toHex(publicKey(key)) });
  expect(payload).toEqual({
    aud: "02".repeat(32),
    sub: recipient.subject,
    scope: "access",
    iat: 1_800_000_000,
    exp: 1_800_000_060,
  });
  const signer = { publicKey: publicKey(key), sign: async (message: Uint8Array) => sign(message, key) };
  expect(await accessToken({ ...recipient, key: signer }, 60)).toBe(token);
});

it.each([0, -1, 1.5, Number.NaN, tokenLifetimes.access + 1])("refuses a lifetime of %s", async (seconds) => {
  await expect(accessToken(recipient, seconds)).rejects.toThrow(`from 1 to 31622400, not ${seconds}`);
});

it.each([
  [{ subject: "ct-73y92sn9" }, "expected an object id"],
  [{ subject: "lc-73y92sn9xhshpq800rm2tznc8r" }, "starts with ct-, gr- or sh-"],
  [{ chainId: new Uint8Array(16) }, "32 bytes, not 16"],
])("refuses %j", async (change, message) => {
  await expect(accessToken({ ...recipient, ...change }, 60)).rejects.toThrow(message);
});
