import { join } from "node:path";
import { expect, test } from "vitest";
import { barriers } from "../../browser.ts";

import { answer, demo, open, picture } from "./fixture.ts";

const languages = [
  {
    locale: "en-GB",
    search: "Look it up",
    holds: /holds? this title/,
    allMatch: "Holders, certificate and entries match their proofs",
    valid: /^This certificate is valid until/,
    differs: "Does not match its proof",
  },
  {
    locale: "zh-CN",
    search: "查询",
    holds: /持有本产权/,
    allMatch: "权利人、凭证和登记事项均与证明一致",
    valid: /^本凭证有效期至/,
    differs: "与证明不一致",
  },
] as const;

export default function tests(): void {
  test.each(languages)("a stranger finds who holds some data: $locale", async (say) => {
    const { origin } = new URL(demo.run("exchange-a", "page"));
    const page = await open(origin, say.locale);
    await page.getByRole("searchbox").fill("bus gps traces");
    await page.getByRole("button", { name: say.search }).click();
    const found = page.getByRole("link", { name: "Bus GPS traces" });
    await found.first().waitFor();
    expect(await barriers(page)).toEqual([]);
    await found.first().locator("bdi").click(); // the quotation marks around it are no link
    await answer(page, say.holds);
    await page.getByText(say.allMatch).waitFor();
    expect(await barriers(page)).toEqual([]);
    await picture(page, "title");
    await page.locator("a[href^='#/certificate/']").first().click();
    await answer(page, say.valid);
    expect(await barriers(page)).toEqual([]);
  });

  test.each(languages)("a node that lengthens a certificate is found out: $locale", async (say) => {
    const { origin } = new URL(demo.run("exchange-a", "page"));
    const page = await open(`${origin}/#/find/bus gps traces`, say.locale);
    await page.getByRole("link", { name: "Bus GPS traces" }).first().locator("bdi").click();
    await page.locator("a[href^='#/certificate/']").first().click();
    await answer(page, say.valid);
    const honest = await page.locator("h1").innerText();

    await page.route("**/v1/subjects/certificate/*", async (route) => {
      const json = await (await route.fetch()).json();
      json.fields.valid_to_s = String(BigInt(json.fields.valid_to_s) + 86_400n);
      await route.fulfill({ json });
    });
    await page.reload();
    await page.getByText(say.differs).waitFor();
    expect(await page.locator("h1").innerText()).not.toBe(honest);
    expect(await barriers(page)).toEqual([]);
  });

  test("a product frozen through its source is marked wherever it is offered", async () => {
    const { origin } = new URL(demo.run("exchange-a", "page"));
    const page = await open(`${origin}/#/market/2023/listed`, "en-GB");
    const row = page.getByRole("row").filter({ hasText: "Frozen" }).first();
    await row.locator("a[href^='#/listing/']").click();
    await page.getByText("has frozen the source").waitFor();
    await answer(page, /is not offered/);
    await page.locator("h1 a bdi").click();
    await answer(page, /^This title is frozen through its source\./);
    await page.getByRole("cell", { name: "Frozen" }).first().waitFor();
    expect(await page.getByRole("link", { name: "Order it" }).count()).toBe(0);
    expect(await barriers(page)).toEqual([]);
    await page.locator("a[href^='#/certificate/']").first().click();
    await answer(page, /frozen through its source and cannot be sold/);
  });

  test("one button saves a dated extract that the command line verifies", async () => {
    const run = (...words: string[]) => JSON.parse(demo.run("exchange-a", ...words, "--json"));
    const { origin } = new URL(demo.run("exchange-a", "page"));
    const { id } = run("find", "Bus GPS traces").found[0];
    const page = await open(`${origin}/#/title/${id}?at=2023-06-10`, "en-GB");
    const saving = page.waitForEvent("download");
    await page.getByRole("button", { name: "Save extract with proof" }).click();
    const file = join(demo.directory, "extract.html");
    await (await saving).saveAs(file);

    const shares = ({ holders }: { holders: { ppm: number }[] }) => holders.map(({ ppm }) => ppm);
    const { proven } = run("verify", file);
    expect(proven.as_of).toBe("2023-06-11T00:00:00+08:00");
    expect(shares(proven)).toEqual(shares(run("history", id, "--right", "H", "--as-of", "2023-06-10")));
    expect(shares(proven)).not.toEqual(shares(run("history", id, "--right", "H")));
  });
}
