import { describe, expect, it } from "vitest";
import {
  buildRecord,
  Envelope,
  keyScheme,
  Listing,
  newSeed,
  provePossessionAsync,
  publicKey,
  readAllKeys,
  readDraft,
  readKeyFile,
  readRecord,
  type Signer,
  signDraft,
  verifyPossession,
  writeDraft,
  writeKeyFile,
} from "../../src/index.ts";
import { mergeDrafts, newDraft, sealDraft } from "../../src/records/draft.ts";
import { isDraft } from "../../src/records/draft_file.ts";
import { joinEnvelope, readEnvelope, sealEnvelope } from "../../src/records/envelope.ts";
import { signWithKey } from "../../src/records/signer.ts";
import { envelopeStatement } from "../../src/records/statement.ts";
import { decode, encode } from "../../src/wire/message.ts";
import { newSm2Pem, openssl, opensslSigner } from "../openssl.ts";

const chain = new Uint8Array(32).fill(7);
const oid = "919900000000000018";
const pem = newSm2Pem();
const device = opensslSigner(pem);
const [sm2, ed25519] = [newSeed("sm2"), newSeed()];
const xOf = (file: string) => opensslSigner(file).publicKey.slice(1, 33);

describe("an SM2 key file", () => {
  it.each(["genpkey -algorithm SM2", "ecparam -genkey -name SM2"])(
    "is read from openssl %s",
    async (line) => {
      const file = openssl(line).toString();
      const seed = await readKeyFile(file);
      expect([keyScheme(seed), publicKey(seed)]).toEqual(["sm2", xOf(file)]);
    },
  );

  it("is decrypted", async () => {
    const encrypted = openssl("pkcs8 -topk8 -passout pass:secret", pem).toString();
    expect(publicKey(await readKeyFile(encrypted, "secret"))).toEqual(xOf(pem));
  });

  it("is written beside an Ed25519 key, and OpenSSL reads it", async () => {
    const keys = [
      { seed: sm2, usage: "officer" },
      { seed: ed25519, usage: "cdo" },
    ];
    const backup = await writeKeyFile(keys, "secret");
    expect(await readAllKeys(backup, "secret")).toEqual(keys);
    expect(xOf(openssl("pkey -passin pass:secret", backup).toString())).toEqual(publicKey(sm2));
  });

  it("is refused with another curve", async () => {
    const other = openssl("genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256").toString();
    await expect(readKeyFile(other)).rejects.toThrow("expected an Ed25519 or SM2 key");
  });

  it.each([
    ["0", "00".repeat(32)],
    ["n - 1", "fffffffeffffffffffffffffffffffff7203df6b21c6052b53bbf40939d54122"],
  ])("is refused with the private key %s", async (_, hex) => {
    const bytes = Buffer.from(pem.replaceAll(/-.*-/g, ""), "base64");
    bytes.write(hex, bytes.indexOf((await readKeyFile(pem)).subarray(1)), "hex");
    await expect(readKeyFile(pem.replace(/\n[^-]+/, bytes.toString("base64")))).rejects.toThrow(
      "between 1 and n - 2",
    );
  });
});

describe("an SM2 signer", () => {
  it("proves possession for one organisation", async () => {
    const proof = await provePossessionAsync(chain, oid, device);
    expect(verifyPossession(chain, oid, xOf(pem), proof)).toBe(true);
    expect(verifyPossession(chain, "another", xOf(pem), proof)).toBe(false);
  });

  it.each<[string, Partial<Signer>, string]>([
    ["another identifier", opensslSigner(pem, "other"), "the identifier 1234567812345678"],
    ["an unknown encoding", { sign: () => new Uint8Array(65) }, "DER or the 64 bytes"],
    ["a point off the curve", { publicKey: new Uint8Array(65).fill(4) }, "an SM2 point"],
  ])("is refused with %s", async (_, change, detail) => {
    await expect(provePossessionAsync(chain, oid, { ...device, ...change })).rejects.toThrow(detail);
  });
});

describe("a record with signers of both schemes", () => {
  const body = { resume: { listing: new Uint8Array(16) } };
  const record = buildRecord(Listing, body, { author: publicKey(sm2), signers: [publicKey(ed25519)] });

  it("changes its draft's format with the SM2 signature", () => {
    const files = [ed25519, sm2].map((seed) => writeDraft(signDraft(newDraft(chain, [record]), seed)));
    expect(files.map((file) => JSON.parse(file).format)).toEqual(["circula-draft-1", "circula-draft-2"]);
    expect(files.every(isDraft)).toBe(true);
    expect(sealDraft(files.map(readDraft).reduce(mergeDrafts)).keys).toHaveLength(2);
  });

  it("requires suite 2", () => {
    const message = decode(Envelope, sealEnvelope(chain, [record], [sm2, ed25519]).bytes);
    expect(() => readEnvelope(encode(Envelope, { ...message, suite: 1 }), chain)).toThrow("expected suite 2");
  });

  it("is refused if the SM2 key signs the SHA-256 statement", async () => {
    const statement = envelopeStatement(chain, [readRecord(record).id]);
    const signatures = await Promise.all(
      [sm2, ed25519].map(async (seed) => ({
        key: publicKey(seed),
        signature: await signWithKey(statement, seed),
      })),
    );
    expect(() => joinEnvelope(chain, [record], signatures)).toThrow("is not for these records");
  });
});
