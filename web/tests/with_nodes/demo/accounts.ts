// The sample accounts have what the jobs after a first purchase need.
import { createHash } from "node:crypto";
import { publicKey, toHex } from "circula";
import { expect, test } from "vitest";
import { detailsText, matchesAccount } from "../../../src/funds/bank_details.ts";
import { recoverySeed } from "../../../src/identity/site/recovery_code.ts";
import { demo, output } from "./fixture.ts";

const json = (member: string, ...words: string[]) => JSON.parse(demo.run(member, ...words, "--json"));
const oidOf = (member: string): string => json(member, "show", `@${member}`).id;

export default function tests(): void {
  test.each(["provider", "vendor-b", "buyer"])("the recovery code of %s is an officer key", (member) => {
    const [, code = ""] = new RegExp(`${member}@demo.*\\s+\\S+\\s+Recovery code: (\\S+)`).exec(output) ?? [];
    const key = toHex(publicKey(recoverySeed(code) ?? expect.fail(code)));
    expect(json(member, "show", `key/${key}`).fields).toMatchObject({ oid: oidOf(member), usage: "officer" });
  });

  test.each(["provider", "buyer"])("%s has a bank account that it can use today", (member) => {
    const { fields } = json(member, "show", `payout_accounts/${oidOf(member)}@${oidOf("exchange-a")}/CNY`);
    expect(fields.accounts).toMatchObject([{ status: "confirmed" }]);
    // Otherwise the bank is told that the details do not match the registration.
    const number = fields.accounts[0].last_four.padStart(16, "0");
    const text = detailsText({ holder: "Demo account", bank: "Demo Bank", number });
    const salt = createHash("sha256")
      .update(`${oidOf(member)}1`)
      .digest("hex"); // the seed is 1
    expect(matchesAccount({ text, salt }, fields.accounts[0])).toBe(true);
    expect(Number(fields.accounts[0].counts_from_s) * 1000).toBeLessThan(
      Date.parse("2023-07-31T09:00+08:00"),
    );
  });
}
