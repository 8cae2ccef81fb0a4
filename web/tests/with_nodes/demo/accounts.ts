// The sample accounts have what the jobs after a first purchase need.
import { publicKey, toHex } from "circula";
import { expect, test } from "vitest";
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
    expect(Number(fields.accounts[0].counts_from_s) * 1000).toBeLessThan(
      Date.parse("2023-07-31T09:00+08:00"),
    );
  });
}
