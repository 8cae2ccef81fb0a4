// Follows a visitor's, a buyer's and a seller's links on the demo's site, and reads the text that is not folded away.
import { expect, test } from "vitest";
import { readAddress } from "../../../src/address.ts";
import { openPage } from "../tasks.ts";
import { openSite, watchLoading } from "./fixture.ts";

/** With the number of examples of each. The other pages are the ledger's explorer, and forms for experts. */
const customerPages: Readonly<Record<string, number>> = {
  "": 1,
  balance: 2,
  catalogue: 1,
  data: 1,
  deal: 4,
  inbox: 2,
  income: 1,
  join: 1,
  listing: 6,
  listings: 1,
  orders: 1,
  organisation: 1,
  payouts: 1,
  purchases: 1,
  sell: 2,
  statements: 1,
  tasks: 5,
  title: 1,
};

const jargon = {
  algorithm: /Ed25519|SM2|SHA-?256|HMAC|JWT/i,
  hexadecimal: /\b(?=\d*[a-f])[0-9a-f]{10,}\b/,
  "error code": /\bE_[A-Z_]+/,
  "region code": /(region|地区) ?\d|[省市区]，\d{4}|[a-z], \d{4}(\d\d)?$/im,
  "ledger's word": /dry run|access token|co-signing|节点试算|访问令牌|草稿文件/i,
};
const milestone = /milestone|履约阶段/i;

export const jargonIn = (text: string, hasSeveralDeliveries: boolean) =>
  Object.entries({ ...jargon, ...(!hasSeveralDeliveries && { milestone }) }).flatMap(([kind, pattern]) =>
    text.split("\n").flatMap((line) => (pattern.test(line) ? `${kind}: ${line}` : [])),
  );

export function readAsCustomers(locale: string): void {
  test("the search for jargon finds each kind", () => {
    const samples = [
      "Ed25519",
      "3fa9c01d7be2",
      "E_STATE",
      "地区 31",
      "Fujian, 350200",
      "节点试算",
      "Milestone 1",
    ];
    expect(samples.filter((text) => jargonIn(text, false).length === 0)).toEqual([]);
    expect(jargonIn("91990000000000006P, 1 May 2023, Milestone 2 of 3", true)).toEqual([]);
  });

  test.each(["visitor", "buyer", "provider"])("%s meets no jargon", async (member) => {
    const page = await openSite(member, locale);
    const loaded = watchLoading(page);
    const queue = new Set(
      member === "visitor" ? ["#/"] : ["#/", "#/tasks", "#/purchases", "#/orders", "#/sell", "#/listings"],
    );
    const seen = new Map<string, number>();
    const found: string[] = [];
    for (const address of queue) {
      const route = readAddress(address).page;
      if ((seen.get(route) ?? 0) >= (customerPages[route] ?? 0)) continue;
      seen.set(route, (seen.get(route) ?? 0) + 1);
      await openPage(page, address);
      await loaded();
      const text = await page.locator("main").innerText();
      const hasSeveral =
        /ilestone ([2-9]|\d of)|第 ?[2-9] ?个履约阶段|第 \d+ 个履约阶段，共|^(Milestones|履约阶段)$/m.test(
          text,
        );
      found.push(...jargonIn(text, hasSeveral).map((line) => `${address} ${line}`));
      const links = await page.$$eval("a[href^='#/']", (all) =>
        all.map((link) => link.getAttribute("href") ?? ""),
      );
      // A product's payment page comes before the next product.
      for (const link of links.filter(
        (one) => /^#\/listing\/.+\/(buy|order)$/.test(one) && !queue.has(one),
      )) {
        await openPage(page, link);
        await loaded();
        found.push(
          ...jargonIn(await page.locator("main").innerText(), false).map((line) => `${link} ${line}`),
        );
      }
      for (const link of links) queue.add(link);
    }
    expect([...new Set(found)]).toEqual([]);
    expect([...seen.keys()]).toEqual(
      expect.arrayContaining(member === "visitor" ? ["listing", "join"] : ["deal", "tasks", "balance"]),
    );
  });
}
