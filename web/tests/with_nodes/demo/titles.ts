import { join } from "node:path";
import { expect, test } from "vitest";
import { barriers } from "../../browser.ts";
import { expectRows } from "../../rows.ts";
import { demo, open } from "./fixture.ts";

const languages = [
  {
    locale: "en-GB",
    holders: "B. Holders",
    valid: "This certificate is valid until",
    differs: "Does not match its proof",
  },
  {
    locale: "zh-CN",
    holders: "二、权利人",
    valid: "本凭证有效期至",
    differs: "与证明不一致",
  },
] as const;

export default function tests(): void {
  test.each(languages)("a stranger finds who holds some data: $locale", async (say) => {
    const { origin } = new URL(demo.link("exchange-a"));
    const page = await open(`${origin}/#/certificate`, say.locale);
    await page.getByRole("searchbox").first().fill("bus gps traces");
    await page.keyboard.press("Enter");
    const found = page.getByRole("link", { name: "Bus GPS traces" });
    await found.first().waitFor();
    expect(await barriers(page)).toEqual([]);
    await found.first().click();
    await page.getByRole("table", { name: say.holders }).waitFor();
    await page.locator(".proof-matches").waitFor();
    expect(await barriers(page)).toEqual([]);
    await page.locator(".side a[href^='#/certificate/']").first().click();
    await page.getByText(say.valid).waitFor();
    await page.locator(".proof-matches").waitFor();
    expect(await barriers(page)).toEqual([]);
  });

  test.each(languages)("a node that lengthens a certificate is found out: $locale", async (say) => {
    const { origin } = new URL(demo.link("exchange-a"));
    const page = await open(`${origin}/#/find/bus gps traces`, say.locale);
    await page.getByRole("link", { name: "Bus GPS traces" }).first().click();
    await page.locator(".side a[href^='#/certificate/']").first().click();
    await page.getByText(say.valid).waitFor();
    await page.locator(".proof-matches").waitFor();

    await page.route("**/v1/subjects/certificate/*", async (route) => {
      const json = await (await route.fetch()).json();
      json.fields.valid_to_s = String(BigInt(json.fields.valid_to_s) + 86_400n);
      await route.fulfill({ json });
    });
    await page.reload();
    await page.getByText(say.differs).waitFor();
    expect(await page.getByText(say.valid).count()).toBe(0);
    expect(await barriers(page)).toEqual([]);
  });

  test("a product frozen through its source is marked wherever it is offered", async () => {
    const { origin } = new URL(demo.link("exchange-a"));
    const page = await open(`${origin}/#/market/2023/listed`, "en-GB");
    await page.getByLabel("Filter rows").fill("retail monthly");
    await page.getByText(/^1 of \d+ rows match/).waitFor();
    const row = page.getByRole("row").filter({ hasText: "Frozen" });
    await row.locator("a[href^='#/listing/']").click();
    await page.getByText("has frozen the source").waitFor();
    expect(await page.getByRole("link", { name: "Sign in to order" }).count()).toBe(0);
    await page.goto(`${origin}/#/catalogue?q=Retail+monthly`);
    await page.getByText("has frozen the source").waitFor({ state: "detached" });
    await page.locator("main .badge", { hasText: "Frozen" }).first().waitFor();
    await page.goto(`${origin}/#/titles?type=product&status=certified`);
    await page.getByRole("table", { name: "Titles" }).waitFor();
    await page.getByLabel("Filter rows").fill("retail monthly");
    await expectRows(page, "Titles", [/^Retail monthly .* Frozen$/]);
    await page.getByRole("link", { name: "Retail monthly" }).click();
    await page.locator(".page-heading .badge", { hasText: "Frozen" }).waitFor();
    await expectRows(page, "Listings", [/Frozen$/]);
    expect(await page.getByRole("link", { name: "View listing" }).count()).toBe(0);
    expect(await barriers(page)).toEqual([]);
    await page.locator(".side a[href^='#/certificate/']").first().click();
    await page.getByText("frozen through its source and cannot be sold").waitFor();
  });

  test("a dated extract takes 3 clicks from the regulator's home, and the command line verifies it", async () => {
    const run = (...words: string[]) => JSON.parse(demo.run("exchange-a", ...words, "--json"));
    const { id } = run("find", "Bus GPS traces").found[0];
    const page = await open(demo.link("regulator"), "en-GB");
    const counter = await page.evaluateHandle(() => {
      const counted = { clicks: 0 };
      addEventListener("pointerdown", () => counted.clicks++);
      return counted;
    });
    for (const [label, text] of Object.entries({
      "Name or certificate number": "bus gps",
      "As of date": "2023-06-10",
    })) {
      await page.getByLabel(label).click();
      await page.getByLabel(label).fill(text);
    }
    const [download] = await Promise.all([
      page.waitForEvent("download"),
      page.getByRole("button", { name: "Download extract" }).click(),
    ]);
    expect(await counter.jsonValue()).toEqual({ clicks: 3 });
    expect(await barriers(page)).toEqual([]);
    const file = join(demo.directory, "extract.html");
    await download.saveAs(file);

    const shares = ({ holders }: { holders: { ppm: number }[] }) => holders.map(({ ppm }) => ppm);
    const { proven } = run("verify", file);
    expect(proven.as_of).toBe("2023-06-11T00:00:00+08:00");
    expect(shares(proven)).toEqual(shares(run("history", id, "--right", "H", "--as-of", "2023-06-10")));
    expect(shares(proven)).not.toEqual(shares(run("history", id, "--right", "H")));
  });
}
