import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { ask } from "../../src/client/node.ts";
import type { Rehearsal } from "./rehearsal.ts";

/**
 * Settles a sale of 1,000.00 CNY and refunds 100.00. The provider's data pay royalties to vendor-b's, and both pay royalties
 * to the merchant's. Only the merchant's agreement is public.
 */
export async function confidentialSale(market: Rehearsal) {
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
      "--through",
      "2030-12-30",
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

  // The source's second node depends on its first, which the provider may not read.
  const source = agree("merchant", false, {
    recoup: { id: "cost", payee: "@merchant", rate_ppm: 500_000, total_minor: 100 },
  });
  const middle = agree("vendor-b", true, royalties(source));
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
  return { event, middle };
}
