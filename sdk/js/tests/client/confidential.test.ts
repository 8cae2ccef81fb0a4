// Statements under confidential agreements on a real node.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import { proveSubject } from "../../src/client/proven_subject.ts";
import { openSession } from "../../src/client/session.ts";
import { recomputeIncome, verify } from "../../src/index.ts";
import { confidentialSale } from "./confidential_sale.ts";
import { program, type Rehearsal, rehearse } from "./rehearsal.ts";

describe.skipIf(!program)("confidential agreements (CIRCULA_BIN names a program)", () => {
  let market: Rehearsal;
  let middle: { product: string; agreement: string };

  const run = (member: string, ...words: string[]) =>
    market.run(...words, "--home", join(market.directory, "homes", member));

  beforeAll(async () => {
    market = rehearse();
    ({ middle } = await confidentialSale(market));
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
    expect(await recomputeIncome(node, statement.facts, policy)).toBe(lines);
  });

  /** The merchant's statement, and a hook that can replace the node's responses. */
  async function merchant() {
    const node = await openSession(
      { url: market.url },
      (await market.signer("merchant")).seed,
      market.chainId,
    );
    const policy = await (await fetch(`${market.url}/v1/policy`)).text();
    const prove = () =>
      proveSubject(node, policy, `income/${market.oid("merchant")}/CNY`, { ask: "history" });
    const honest = fetch;
    const alter = (path: RegExp, change: (text: string) => string, status = 200) =>
      vi.stubGlobal("fetch", async (url: URL, init: RequestInit) => {
        const response = await honest(url, init);
        return path.test(String(url)) ? new Response(change(await response.text()), { status }) : response;
      });
    return { node, policy, prove, alter, ...(await prove()) };
  }
  afterEach(() => vi.unstubAllGlobals());

  it("recompute a refund from the proof of a sale before the period", async () => {
    const { node, policy, facts, alter } = await merchant();
    const refund = { subject: facts.subject, events: facts.events.slice(1) };
    expect(await recomputeIncome(node, refund, policy)).toBe(3);
    const lies: [RegExp, (text: string) => string][] = [
      [/history\/entries/, () => JSON.stringify({ entries: [String(facts.events[1]?.entry)] })],
      [/receipts/, (text) => text.replace('"subject":"event/', '"subject":"event/0')],
      [/proofs\/agreement/, (text) => text.replace('"value": "', '"value": "AAAA')],
    ];
    for (const [path, change] of lies) {
      alter(path, change);
      await expect(recomputeIncome(node, refund, policy)).rejects.toMatchObject({ code: "E_PROOF" });
    }
  });

  it("have one proof even if the node cannot send it at once", async () => {
    const { facts, prove, alter } = await merchant();
    alter(/history=1$/, () => JSON.stringify({ code: "E_LIMIT", status: 422, title: "Limit" }), 422);
    expect((await prove()).facts.events).toEqual(facts.events);
  });

  it("are marked as confidential by circula show", () => {
    const shown = (member: string) => run(member, "show", `${middle.agreement}@1`);
    expect(shown("merchant")).toMatch(/royalty.*These terms are confidential/s);
    expect(shown("provider")).toContain("your organisation may not read them");
    expect(shown("provider")).not.toContain("royalty");
  });
});
