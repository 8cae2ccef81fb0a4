import { describe, expect, it, vi } from "vitest";
import { sign } from "../../src/crypto/ed25519.ts";
import { Listing } from "../../src/generated/messages.ts";
import {
  buildRecord,
  provePossessionAsync,
  publicKey,
  readKeyFile,
  type Signer,
  sealEnvelopeAsync,
  signDraft,
  signDraftAsync,
} from "../../src/index.ts";
import { newDraft } from "../../src/records/draft.ts";
import { sealEnvelope } from "../../src/records/envelope.ts";
import { provePossession } from "../../src/records/possession.ts";
import { webCryptoSigner } from "../web_crypto_signer.ts";

const filled = (byte: number) => new Uint8Array(32).fill(byte);
const [chain, seller, exchange, stranger] = [filled(7), filled(1), filled(2), filled(3)];
const oid = "919900000000000018";
const body = { price: { listing: new Uint8Array(16), price_minor: 100n } };
const record = buildRecord(Listing, body, { author: publicKey(seller), signers: [publicKey(exchange)] });
const draft = newDraft(chain, [record]);
const asSeller = (signing: Signer["sign"]): Signer => ({ publicKey: publicKey(seller), sign: signing });

describe.each([
  {
    name: "signDraft",
    withSeed: (seed: Uint8Array) => signDraft(draft, seed),
    withSigner: (signer: Signer) => signDraftAsync(draft, signer),
  },
  {
    name: "sealEnvelope",
    withSeed: (seed: Uint8Array) => sealEnvelope(chain, [record], [seed, exchange]),
    withSigner: (signer: Signer) => sealEnvelopeAsync(chain, [record], [signer, exchange]),
  },
  {
    name: "provePossession",
    withSeed: (seed: Uint8Array) => provePossession(chain, oid, seed),
    withSigner: (signer: Signer) => provePossessionAsync(chain, oid, signer),
  },
])("$name with a signer", ({ name, withSeed, withSigner }) => {
  it("gives the same result as the seed", async () => {
    expect(await withSigner(await webCryptoSigner(seller))).toEqual(withSeed(seller));
    expect(await withSigner(asSeller((message) => sign(message, seller)))).toEqual(withSeed(seller));
  });

  it.each<[string, Signer["sign"], string]>([
    ["another key's signature", (message) => sign(message, stranger), "does not match"],
    ["a signature of an altered message", (message) => sign(message.fill(0), seller), "does not match"],
    ["a truncated signature", (message) => sign(message, seller).subarray(1), "63 bytes"],
  ])("rejects %s", async (_, signing, detail) => {
    await expect(withSigner(asSeller(signing))).rejects.toMatchObject({
      code: "E_SIG",
      detail: expect.stringContaining(detail),
    });
  });

  it("propagates the signer's error without retrying", async () => {
    const failure = new Error("wrong PIN");
    const signing = vi.fn().mockRejectedValue(failure);
    await expect(withSigner(asSeller(signing))).rejects.toBe(failure);
    expect(signing).toHaveBeenCalledOnce();
  });

  it("explains the mistakes of untyped callers", async () => {
    expect(() => withSeed(asSeller(vi.fn()) as never)).toThrow(`use ${name}Async()`);
    await expect(withSigner(vi.fn() as never)).rejects.toThrow("{ publicKey, sign }");
    await expect(withSigner({ publicKey: new Uint8Array(44), sign: vi.fn() })).rejects.toThrow("32-byte");
  });
});

it("does not call a signer that the draft does not require", async () => {
  const signer = { publicKey: publicKey(stranger), sign: vi.fn() };
  await expect(signDraftAsync(draft, signer)).rejects.toMatchObject({ code: "E_DRAFT" });
  expect(signer.sign).not.toHaveBeenCalled();
});

it("refuses to read the file of an external key", async () => {
  await expect(readKeyFile('{"format": "circula-external-key-1"}')).rejects.toThrow("external signer");
});
