// Statements under confidential agreements on a real node.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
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
    expect(await recomputeIncome(node, statement.facts)).toBe(lines);
  });

  it("are marked as confidential by circula show", () => {
    const shown = (member: string) => run(member, "show", `${middle.agreement}@1`);
    expect(shown("merchant")).toMatch(/royalty.*These terms are confidential/s);
    expect(shown("provider")).toContain("your organisation may not read them");
    expect(shown("provider")).not.toContain("royalty");
  });
});
