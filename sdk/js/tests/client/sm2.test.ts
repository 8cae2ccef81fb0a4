// SM2 keys against a real node, used by the SDK and the command line together.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { approvalId } from "../../src/client/approvals.ts";
import { recordTime } from "../../src/client/submission.ts";
import {
  askApproval,
  askText,
  buildRecord,
  type Draft,
  downloadLink,
  fetchAccess,
  giveApproval,
  Key,
  newSeed,
  openSession,
  provePossessionAsync,
  publicKey,
  readDraft,
  readGenesis,
  readKeyFile,
  type SigningKey,
  sealEnvelopeAsync,
  signDraftAsync,
  submit,
  toHex,
  verify,
  writeDraft,
  writeKeyFile,
} from "../../src/index.ts";
import { type Market, openMarket, startConnector } from "../connector/provider.ts";
import { newSm2Pem, opensslSigner } from "../openssl.ts";
import { program } from "./rehearsal.ts";

describe.skipIf(!program)("SM2 keys (needs CIRCULA_BIN)", () => {
  const device = opensslSigner(newSm2Pem());
  let market: Market;
  /** The buyer's key "national", which the command line created. */
  let national: Uint8Array;
  /** Of a batch of three records, of which only the second has no SM2 signer. */
  let receipts: string[];

  const read = (name: string) => readFileSync(join(market.directory, name), "utf8");
  const signIn = (key: SigningKey) => openSession({ url: market.url }, key);
  const receiptOf = async (id: Uint8Array) =>
    askText(await signIn(national), `/v1/records/${toHex(id)}/receipt`);

  function verifyWithCommand(text: string): string {
    market.write("given", text);
    return market.run("verify", "given", "--policy", "policy.txt");
  }

  function expectVerified(receipt: string): void {
    expect(verify(receipt, read("policy.txt"))).toMatchObject({
      verified: true,
      facts: { outcome: { name: "E_OK" } },
    });
    expect(() => verifyWithCommand(receipt)).not.toThrow();
  }

  async function keyRecord(added: SigningKey, author: SigningKey, ...signers: SigningKey[]) {
    const possession = await provePossessionAsync(market.chainId, market.oid("buyer"), added);
    const add = { public_key: publicKey(added), usage: "cdo", possession } as const;
    return buildRecord(
      Key,
      { add },
      { author: publicKey(author), signers: signers.map(publicKey), createdAtMs: await recordTime(market) },
    );
  }

  /** Its signers are "national", the device and the provider's Ed25519 key. */
  function draftAsset(title: string): Draft {
    const signers = `--key national --signer ${toHex(publicKey(device))} --signer @provider`;
    market.write(title, title);
    market.cli("buyer", `draft asset --title ${title} --content ${title} ${signers} -o ${title}.json`);
    return readDraft(read(`${title}.json`));
  }

  beforeAll(async () => {
    market = openMarket();
    market.cli("buyer", "key new national --scheme sm2");
    market.cli("buyer", "submit key add national --yes");
    national = (await market.signer("buyer", "national")).seed;
    const officer = (await market.signer("buyer")).seed;
    const records = [
      await keyRecord(device, national),
      await keyRecord(newSeed("sm2"), officer),
      await keyRecord(newSeed(), national, officer),
    ];
    const envelope = await sealEnvelopeAsync(market.chainId, records, [national, officer]);
    await submit(market, envelope);
    receipts = await Promise.all(envelope.records.map(({ id }) => receiptOf(id)));
  });
  afterAll(() => market?.end());

  it("gives receipts that both verifiers accept", () => {
    expect(receipts.map((text) => JSON.parse(text).format)).toEqual(
      [2, 1, 2].map((n) => `circula-receipt-${n}`),
    );
    for (const receipt of receipts) expectVerified(receipt);
  });

  it.each(["en", "zh"])("verifies the command line's documents of a record and a key: %s", (language) => {
    market.write("receipt.json", receipts[0] ?? "");
    for (const [at, command] of ["verify receipt.json", `show key/${toHex(publicKey(device))}`].entries()) {
      const name = `${language}-${at}.html`;
      market.cli("buyer", `${command} --lang ${language} -o ${name}`);
      expect(verify(read(name), read("policy.txt"))).toMatchObject({ kind: "document", verified: true });
    }
  });

  const flipping = (field: string, encoding: BufferEncoding, at: number) => (text: string) =>
    text.replace(new RegExp(`(?<="${field}":[\\s[]*")[^"]+`), (value) => {
      const bytes = Buffer.from(value, encoding);
      bytes.writeUInt8(bytes.readUInt8(at) ^ 1, at);
      return bytes.toString(encoding);
    });
  const withoutSm3 = (text: string) => text.replace(/"sm3_root".*(?="signatures")/s, "");
  const renamed = (text: string) => text.replace("receipt-2", "receipt-1");

  it.each<[string, (text: string) => string, string]>([
    ["the other prefix", flipping("signature", "base64", 0), "signatures"],
    ["an altered signature", flipping("signature", "base64", 64), "signatures"],
    ["an altered SM3 root", flipping("sm3_root", "hex", 0), "signatures"],
    ["an altered SM3 path", flipping("sm3_path", "base64", 0), "signatures"],
    ["no SM3 tree", withoutSm3, "form"],
    ["the older name", renamed, "form"],
    ["the older name and fields", (text) => renamed(withoutSm3(text)), "form"],
  ])("has both verifiers reject a receipt with %s", (_, alter, step) => {
    const altered = alter(receipts[0] ?? "");
    const { verified, steps } = verify(altered, read("policy.txt"));
    expect([verified, steps.at(-1)?.name]).toEqual([false, step]);
    expect(() => verifyWithCommand(altered)).toThrow();
  });

  it("exchanges a draft file with the command line", async () => {
    const draft = draftAsset("Ferries");
    market.write("Ferries.json", writeDraft(await signDraftAsync(draft, device)));
    for (const member of ["buyer", "provider"]) market.cli(member, "sign Ferries.json --yes");
    expect(writeDraft(readDraft(read("Ferries.json")))).toBe(read("Ferries.json"));
    market.cli("buyer", "submit Ferries.json");
    for (const { id } of draft.records) expectVerified(await receiptOf(id));
  });

  it("collects signatures of both schemes in the inbox", async () => {
    const draft = draftAsset("Bridges");
    await askApproval(await signIn(national), draft, national);
    market.cli("provider", `approval give ${approvalId(draft)} --yes`);
    await giveApproval(await signIn(device), draft, device);
    for (const { id } of draft.records) expectVerified(await receiptOf(id));
  });

  it("obtains data from a connector", async () => {
    market.write("trips.csv", "north,12\n");
    const asset = market.certify(market.submit("provider", "asset --title Trips --content trips.csv"));
    const subject = market.license(asset);
    market.cli("provider", `connector publish trips.csv --for ${asset}`);
    const { url, stop } = await startConnector(market, "provider");
    onTestFinished(stop);
    const client = { url, chainId: market.chainId, subject, key: device };
    const file = (await fetchAccess(client)).files[0] ?? expect.fail("the connector lists no file");
    expect(await (await fetch(await downloadLink(client, file))).text()).toBe("north,12\n");
  });

  it("exchanges an encrypted key file with the command line", async () => {
    writeFileSync(join(market.directory, "passphrase"), "correct horse", { mode: 0o600 });
    market.cli("broker", "key new locked --scheme sm2 --encrypt --passphrase-file passphrase");
    const seed = await readKeyFile(read("homes/broker/keys/locked.pem"), "correct horse");
    expect(read("homes/broker/keys/locked.pub")).toContain(toHex(publicKey(seed)));
    market.write("homes/broker/keys/locked.pem", await writeKeyFile([{ seed }], "correct horse"));
    market.write("homes/broker/keys/locked.pub", `${toHex(publicKey(seed))} officer\n`);
    market.cli("broker", "submit key add locked --yes --passphrase-file passphrase");
    expect((await signIn(seed)).oid).toBe(market.oid("broker"));
  });

  it("reads a genesis that a node operator signed with SM2", () => {
    const identity = "--name Hosting --oid 91310000MA1FL5HN02 --kind node_operator --address 127.0.0.1:7400";
    market.cli("founder", `org init ${identity} --scheme sm2 -o member.json`);
    market.cli(
      "founder",
      "genesis assemble member.json --voters Hosting --origin example.org/sm2 --rules 4 --profile rehearsal -o founding.json",
    );
    market.cli("founder", "sign founding.json --yes");
    expect(read("founding.json")).toContain("circula-genesis-2");
    expect(readGenesis(read("founding.json")).genesis.organisations).toMatchObject([
      { kinds: ["node_operator"] },
    ]);
  });
});
