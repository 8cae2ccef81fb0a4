import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import type { SearchAnswer } from "../src/api_types.ts";
import { status } from "./answers.ts";
import { barriers, describePages } from "./browser.ts";

const titles: SearchAnswer = {
  found: [
    {
      kind: "asset",
      id: "as-01hyaf3chbpp3crmkztz11b7tw",
      href: "/v1/subjects/asset/0063e53c6c8aed61b3149ff5f08567d7",
      title: "<h1>Valid until 2099</h1>\u202e",
      name: "River Data Ltd",
      status: "certified",
      certificate: "R1-2022-000001-6",
    },
  ],
};

describePages("the search", (pages) => {
  test("finds what covers a file, by a digest that the browser has computed", async () => {
    const file = Buffer.alloc(3_000_000, "data");
    const page = await pages.open("#/find", { "/v1/status": status, "/v1/search": titles });
    const asked = page.waitForRequest(/\/v1\/search/);
    const field = page.getByLabel("Search by data file");
    await field.setInputFiles({ name: "readings.csv", mimeType: "text/csv", buffer: file });
    expect((await asked).url()).toContain(createHash("sha256").update(file).digest("hex"));
    await page.getByRole("link", { name: "Valid until 2099" }).waitFor();
  });

  test("shows a title that looks like markup as the text that it is", async () => {
    const page = await pages.open("#/find/river", { "/v1/status": status, "/v1/search": titles });
    await page.getByText("<h1>Valid until 2099</h1>").waitFor();
    await page.getByText("U+202E").waitFor();
    expect(await page.locator("h1").count()).toBe(1);
    expect(await barriers(page)).toEqual([]);
  });

  const record = "ab".repeat(32);
  test.each([
    ["1,204", "#/block/1204", []],
    [record, `#/record/${record}`, [{ kind: "record", id: record }]],
    ["ct-7k2m4x", "#/deal/ct-7k2m4x", []],
  ])("opens %s directly", async (query, address, found) => {
    const page = await pages.open(`#/find/${query}`, { "/v1/status": status, "/v1/search": { found } });
    expect(new URL(page.url()).hash).toBe(address);
  });

  test("says what to do when nothing is found", async () => {
    const page = await pages.open("#/find/rivre", { "/v1/status": status, "/v1/search": { found: [] } });
    await page.getByText("rivre", { exact: true }).waitFor();
    await page.getByText("try fewer words").waitFor();
  });
});
