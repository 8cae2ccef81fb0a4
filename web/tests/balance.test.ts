import { expect, test } from "vitest";
import { status, subject } from "./answers.ts";
import { barriers, describePages } from "./browser.ts";
import { keyFigure } from "./figures.ts";

const place = { exchange: "north", currency: "CNY" };
const account = (key: string, balance_minor: string) => subject(`account/${key}`, { balance_minor });
const related = [
  account("avail/us@north/CNY", "10000"),
  account("avail/us@south/CNY", "2500"),
  account("avail/us@south/USD", "700"),
  account("claw/us@south/CNY", "300"),
  account("avail/other@us/CNY", "99900"),
  subject("hold/1", { ...place, buyer: "us", amount_minor: "4000" }),
  subject("hold/2", { ...place, buyer: "other", amount_minor: "99900" }),
  subject("payout/1", { ...place, payee: "us", amount_minor: "500" }),
  subject("payout/2", { ...place, payee: "other", amount_minor: "99900" }),
];

describePages("balance", (pages) => {
  test("totals only the member's own funds, by currency, and explains how to add more", async () => {
    const page = await pages.open("#/sign-in/abc?next=%23/balance", {
      "/v1/status": status,
      "/v1/whoami": { oid: "us", name: "Tide Analytics", kinds: ["buyer"] },
      "/v1/related": (query: URLSearchParams) => ({
        subjects: related.filter(({ kind }) => kind === query.get("kind")),
      }),
      "/v1/subjects": {
        subjects: ["north/CNY", "west/CNY"].map((id) => ({ id, fields: { bank: "harbour" } })),
      },
    });
    await keyFigure(page, "Available", "125.00");
    await keyFigure(page, "Available", "7.00");
    await page.getByRole("row", { name: "north 100.00 CNY 40.00 CNY 5.00 CNY 0.00 CNY" }).waitFor();
    await page.getByText("You have a debt at an exchange.").waitFor();
    await page.locator(".proof-not-checked").waitFor();
    expect(await page.getByRole("link", { name: "Request payout" }).getAttribute("href")).toBe("#/payout");

    await page.getByRole("link", { name: "Add funds" }).click();
    await page.getByText("quote your credit code: us.").waitFor();
    await page.getByRole("row", { name: "north harbour CNY" }).waitFor();
    expect(await page.getByRole("row", { name: "west" }).count()).toBe(0);
    expect(await barriers(page)).toEqual([]);
  });

  test("shows an error for a malformed balance", async () => {
    const page = await pages.open("#/sign-in/abc?next=%23/balance", {
      "/v1/status": status,
      "/v1/whoami": { oid: "us", name: "Tide Analytics", kinds: ["buyer"] },
      "/v1/related": { subjects: [account("avail/us@north/CNY", "")] },
    });
    await page.getByText('expected an amount in the response, found ""').waitFor();
  });
});
