// Statements under confidential agreements on a real node. The provider's data pay royalties to vendor-b's, and both pay
// royalties to the merchant's.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { ask } from "../../src/client/node.ts";
import { openSession } from "../../src/client/session.ts";
import { recomputeIncome, verify } from "../../src/index.ts";
import { program, type Rehearsal, rehearse } from "./rehearsal.ts";

describe.skipIf(!program)("confidential agreements (CIRCULA_BIN names a program)", () => {
  let market: Rehearsal;
  let middle: { product: string; agreement: string };
  let files = 0;

  const run = (member: string, ...words: string[]) =>
    market.run(...words, "--home", join(market.directory, "homes", member));
  function file(content: unknown): string {
    const path = join(market.directory, `${++files}.json`);
    writeFileSync(path, JSON.stringify(content));
    return path;
  }
  /** Returns the id of the new object. */
  function submit([author, ...others]: [string, ...string[]], ...words: string[]): string {
    const draft = `${++files}.draft.json`;
    run(author, "draft", ...words, "-o", draft);
    for (const member of [author, ...others]) run(member, "sign", draft, "--yes");
    return /"id": ?"([^"]+)"/.exec(run(author, "submit", draft, "--json"))?.[1] ?? "";
  }
  function agree(owner: string, confidential: boolean, step: object) {
    const product = submit([owner], "asset", "--title", owner, "--content", file(owner));
    submit(["registrar"], "certify", "notice", product);
    submit(
      ["registrar"],
      "certify",
      "issue",
      product,
      "--valid-to",
      "2030-12-31",
      "--holders",
      `@${owner}=1000000`,
    );
    const steps = [step, { split: { payees: [{ party: `@${owner}`, share_ppm: 1_000_000 }] } }];
    const register = {
      version: 1,
      product,
      currency: "CNY",
      confidential,
      terms: { rounding: "carry", steps },
    };
    return { product, agreement: submit([owner], "agreement", file({ register })) };
  }
  const royalties = (...sources: { product: string }[]) => ({
    royalty: { base: "gross", items: sources.map(({ product }) => ({ product, rate_ppm: 100_000 })) },
  });

  beforeAll(async () => {
    market = rehearse();
    // The source's second node depends on its first, which the provider may not read.
    const source = agree("merchant", false, {
      recoup: { id: "cost", payee: "@merchant", rate_ppm: 500_000, total_minor: 100 },
    });
    middle = agree("vendor-b", true, royalties(source));
    const sold = agree("provider", true, royalties(middle, source));
    const clock = await ask<{ ledger_time_ms: string }>({ url: market.url }, "/v1/clock");
    const now = Math.floor(Number(clock.ledger_time_ms) / 1000);
    const report = {
      ...sold,
      seller: "@provider",
      buyer: "@buyer",
      signed_at_s: now,
      currency: "CNY",
      total_minor: 100_000,
      milestones: [{ n: 1, amount_minor: 100_000, trigger: "delivery" }],
      follows_versions: true,
      text: { suite: 1, digest: "ab".repeat(32) },
    };
    const contract = submit(["buyer", "provider"], "contract", file({ report }));
    const accepted = new Date(now * 1000).toISOString().replace(".000", "");
    const event = submit(
      ["buyer", "provider"],
      "settle",
      contract,
      "--amount",
      "1000.00",
      "--accepted-at",
      accepted,
      "--invoice",
      file("invoice"),
    );
    submit(["buyer", "provider"], "refund", event, "--amount", "100.00");
  }, 300_000);
  afterAll(() => market?.end());

  it.each([
    ["provider", 2],
    ["vendor-b", 2],
    ["merchant", 6],
  ])("let %s recompute its %i lines", async (member, lines) => {
    const node = await openSession({ url: market.url }, (await market.signer(member)).seed, market.chainId);
    const policy = await (await fetch(`${market.url}/v1/policy`)).text();
    const proof = join(market.directory, `${member}.bundle.json`);
    const printed = run(member, "statement", "--from", "2020-01-01", "--recompute", "--proof", proof);
    expect(printed).toContain(`Recomputed ${lines} lines`);
    const statement = verify(readFileSync(proof), policy);
    if (statement.kind !== "bundle" || !statement.facts) throw new Error("the statement is not proven");
    expect(await recomputeIncome(node, statement.facts)).toBe(lines);
  });

  it("are marked as confidential by circula show", () => {
    const shown = (member: string) => run(member, "show", `${middle.agreement}@1`);
    expect(shown("merchant")).toMatch(/royalty.*These terms are confidential/s);
    expect(shown("provider")).toContain("your organisation may not read them");
    expect(shown("provider")).not.toContain("royalty");
  });
});
