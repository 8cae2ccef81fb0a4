// Drafts go to and fro between this SDK and the program.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { hexToBytes } from "@noble/hashes/utils.js";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { fetchNameProofs } from "../../src/client/name_proofs.ts";
import { toHex } from "../../src/crypto/bytes.ts";
import { publicKey } from "../../src/crypto/ed25519.ts";
import { Rights, recordTypes } from "../../src/generated/messages.ts";
import { missingSigners, newDraft, sealDraft, signDraft } from "../../src/records/draft.ts";
import { readDraft, recordView, writeDraft } from "../../src/records/draft_file.ts";
import { buildRecord } from "../../src/records/record.ts";
import { recordSentence } from "../../src/records/words/sentence.ts";
import { verifyDraftProofs } from "../../src/verify/draft_proofs.ts";
import { decode, type MessageType } from "../../src/wire/message.ts";
import { pemOf } from "../key_pem.ts";
import { golden } from "../vectors.ts";
import { program, type Rehearsal, rehearse } from "./rehearsal.ts";

describe.skipIf(!program)("`circula sign` (CIRCULA_BIN names a program)", () => {
  let market: Rehearsal;
  beforeAll(() => {
    market = rehearse();
  });
  afterAll(() => market?.end());

  it("takes a draft from here, and gives it back", async () => {
    const [provider, vendor] = await Promise.all([market.signer("provider"), market.signer("vendor-b")]);
    const body = { transfer: { subject: new Uint8Array(16), right: "use", from: "x", ppm: 1 } } as const;
    const record = buildRecord(Rights, body, { author: provider.key, signers: [vendor.key] });
    const file = join(market.directory, "draft.json");
    writeFileSync(file, writeDraft(signDraft(newDraft(market.chainId, [record]), vendor.seed)));
    market.run("sign", file, "-y", "--home", join(market.directory, "homes/provider"));
    const text = readFileSync(file, "utf8");
    const draft = readDraft(text);
    expect(missingSigners(draft)).toEqual([]);
    expect(writeDraft(draft)).toBe(text);
    expect(sealDraft(draft).keys).toHaveLength(2);
  });

  it("shows proven names to a signer without a node or aliases", async () => {
    const file = join(market.directory, "named.json");
    const policy = join(market.directory, "policy.txt");
    market.run(
      "draft",
      "org",
      "reinstate",
      "@vendor-b",
      "-o",
      file,
      "--home",
      join(market.directory, "homes/provider"),
    );
    const draft = readDraft(readFileSync(file, "utf8"));
    expect(writeDraft(draft)).toBe(readFileSync(file, "utf8"));
    const { state, subjects } = verifyDraftProofs(draft, readFileSync(policy, "utf8"));
    const [sentence] = draft.records.map((record) => recordSentence(record, { state }));
    expect(sentence).toMatch(/^Reinstate ".+" \(\w{18}\)\.$/);
    const show = (...options: string[]) =>
      market
        .run("draft", "show", file, "--home", join(market.directory, "offline"), ...options)
        .replaceAll(/\n +\+ /g, "");

    const fetched = await fetchNameProofs({ url: market.url }, draft.records);
    expect(new Set(fetched.keys())).toEqual(new Set(subjects.keys()));
    for (const proofs of [draft.proofs ?? [], Array.from(fetched.values(), ({ bundle }) => bundle ?? "")]) {
      // The proofs override a false claim about the owner of a key.
      const oids = new Map(missingSigners(draft).map((key) => [key, market.oid("bank")]));
      writeFileSync(file, writeDraft({ ...draft, proofs, oids }));
      const shown = show("--policy", policy);
      expect(shown).toContain(`${sentence}\n  Names verified`);
      expect(shown).not.toContain("unverified");
      expect(shown).not.toContain(market.oid("bank"));
    }
    expect(show()).toContain(`Reinstate ${market.oid("vendor-b")}.\n  Ignored`);
    expect(show()).toContain("(owner unverified)");
    expect(show("--url", market.url)).toContain(`Reinstate ${market.oid("vendor-b")} [unverified: "`);
  });

  /** Signs a draft of any chain, which writes it again, and gives the sentences that it says; decisions come last. */
  function signElsewhere(file: string, chainId: string): string[] {
    const home = join(market.directory, "reader");
    const key = join(market.directory, "signer.pem");
    writeFileSync(key, pemOf(new Uint8Array(32).fill(1)), { mode: 0o600 });
    market.run("context", "set", "--chain", chainId, "--home", home);
    const rows = market
      .run("sign", file, "-y", "--key", key, "--home", home)
      .replaceAll("\n  + ", "")
      .split("\n");
    return rows.slice(0, rows.indexOf("type: 1"));
  }

  it("writes and says what stands in tests/vectors", () => {
    const vector = (name: string) =>
      readFileSync(new URL(`../../../../tests/vectors/${name}`, import.meta.url), "utf8");
    const written = vector("draft.json");
    const { view, ...rest } = JSON.parse(written);
    const file = join(market.directory, "every.json");
    writeFileSync(file, JSON.stringify(rest));
    const sentences = signElsewhere(file, rest.chain_id);
    expect(readFileSync(file, "utf8")).toBe(written);
    for (const record of readDraft(written).records) expect(sentences).toContain(recordSentence(record));
    expect(view).toHaveLength(readDraft(written).records.length);
  });

  it("says of each operation what recordSentence() says", () => {
    const author = publicKey(new Uint8Array(32).fill(1));
    const samples: { name: string; samples: string[] }[] = golden.messages.ledger;
    const records = recordTypes.flatMap(({ body }) =>
      (samples.find(({ name }) => name === body.name)?.samples ?? []).map((sample) =>
        buildRecord(body as MessageType<object>, decode<object>(body, hexToBytes(sample)), { author }),
      ),
    );
    const draft = newDraft(market.chainId, records);
    const file = join(market.directory, "sentences.json");
    writeFileSync(file, writeDraft(draft));
    const sentences = draft.records
      .map((record) => recordSentence(record))
      .filter((text) => text !== undefined);
    const shown = market.run("draft", "show", file, "--home", join(market.directory, "offline"));
    const screens = shown.split(/^record: /m).slice(1);
    for (const [at, record] of draft.records.entries()) {
      const fields = JSON.stringify(recordView(record)).matchAll(/"(\w+)":/g);
      for (const [, name] of fields)
        expect(screens[at], "every field is listed").toMatch(new RegExp(`\\b${name}(:|$)`, "m"));
    }
    const said = signElsewhere(file, toHex(market.chainId));
    expect(said.slice(0, sentences.length)).toEqual(sentences);
    expect(said[sentences.length]).toMatch(/^`circula voter list` /);
  });
});
