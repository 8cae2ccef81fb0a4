import { readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { barriers } from "../../browser.ts";

import { answer, demo, open, picture, pictures, signIn } from "./fixture.ts";

const languages = [
  {
    locale: "en-GB",
    overview: "overview.png",
    year: "2023",
    month: "May 2023",
    may: /^You earned .* in May\s2023/,
    matches: "Matches its proof",
    save: "Save the proof",
    proven: /earned .* in May\s2023/,
  },
  {
    locale: "zh-CN",
    overview: "overview.zh.png",
    year: "2023年",
    month: "2023年5月",
    may: /^您在2023年5月收入/,
    matches: "与证明一致",
    save: "保存证明",
    proven: /在2023年5月收入/,
  },
] as const;

export default function tests(): void {
  async function overviewPicture(page: Page, file: string) {
    if (!pictures) return;
    await page.evaluate(() => scrollTo(0, 0));
    const top = await page.locator("h1").evaluate((heading) => heading.getBoundingClientRect().top);
    const bottom = await page.locator("svg.flow").evaluate((chart) => chart.getBoundingClientRect().bottom);
    const clip = { x: 0, y: top - 24, width: 1000, height: bottom - top + 32 };
    await page.screenshot({ path: join(pictures, file), fullPage: true, clip });
  }
  test.each(languages)("a vendor sees a month's income, and proves it elsewhere: $locale", async (say) => {
    const page = await signIn("vendor-b", say.locale, "income");
    for (const name of [say.year, say.month]) await page.getByRole("link", { name, exact: true }).click();
    await answer(page, say.may);
    const statement = demo.run("vendor-b", "statement", "--income", "--month", "2023-05");
    const [, amount = "none"] = /: ([\d,.]+) CNY/.exec(statement) ?? [];
    expect(await page.locator("h1").innerText()).toContain(amount);
    expect(await barriers(page)).toEqual([]);
    await picture(page, "income");
    await overviewPicture(page, say.overview);

    await page.getByText(say.matches).first().click();
    const saved = (ending: string) =>
      page.waitForEvent("download", (file) => file.suggestedFilename().endsWith(ending));
    const saving = [saved(".json"), saved(".details")];
    await page.getByRole("button", { name: say.save }).first().click();
    const proof = join(demo.directory, "income.bundle.json");
    const files = [proof, `${proof}.details`, join(demo.directory, "policy.txt")];
    for (const [at, file] of saving.entries()) await (await file).saveAs(files[at] as string);
    const verifier = join(demo.directory, "verify.html");
    demo.run("vendor-b", "verify", "--page", "-o", verifier);
    const elsewhere = await open(pathToFileURL(verifier).href, say.locale, true);
    await elsewhere.setInputFiles("input[type=file]", files);
    await answer(elsewhere, say.proven);
    expect(await barriers(elsewhere)).toEqual([]);
    await picture(elsewhere, "verify");
  });

  /** An admitted buyer, which has one account. Founding members have one at every exchange. */
  function someBuyer(): string {
    const { buyer: founder } = JSON.parse(
      readFileSync(join(demo.directory, "homes/buyer/aliases.json"), "utf8"),
    );
    const { lines } = JSON.parse(demo.run("vendor-b", "statement", "--income", "--year", "2023", "--json"));
    return lines.findLast(
      ({ went, payer }: Record<string, string>) => went === "account" && payer && payer !== founder,
    ).payer;
  }

  test.each([
    ["vendor-b", "en-GB", "--income"],
    ["provider", "zh-CN", "--income"],
    ["vendor-b", "zh-CN", "--account --exchange @exchange-a"],
    ["auditor", "en-GB", "--account --org BUYER"],
    ["exchange-a", "en-GB", "--account --exchange @exchange-a --kind bank"],
  ])("page and command give %s the same statement: %s %s", async (member, locale, options) => {
    const words = options.replace("BUYER", someBuyer).split(" ");
    const command = (...more: string[]) =>
      demo.run(member, "statement", ...words, "--year", "2023", "--currency", "CNY", "-q", ...more);
    const { kind, org, exchange, lines, lines_minor, closing_minor } = JSON.parse(command("--json"));
    expect(lines.length).toBeGreaterThan(1);
    const page = await open(demo.run(member, "page").trim(), locale);
    await page.waitForURL((url) => !url.hash.startsWith("#/sign-in"));
    const address = kind ? `#/account/${kind}/${org}/${exchange}/CNY/2023` : "#/income/2023";
    await page.goto(new URL(address, page.url()).href);
    const table = page.locator("figure.table").filter({ hasText: /Posting date|入账日期/ });
    await page.locator(".proof-matches").first().waitFor();

    const saving = page.waitForEvent("download");
    await table.getByRole("button", { name: /CSV/ }).click();
    expect(await readFile(await (await saving).path(), "utf8")).toBe(command("--format", "csv"));

    const total = await table.locator("tfoot td").last().innerText();
    expect(BigInt(total.replace(/[,.]/g, ""))).toBe(BigInt(kind ? closing_minor : lines_minor));
    const format = new Intl.DateTimeFormat(locale, { dateStyle: "medium", timeZone: "Asia/Shanghai" });
    const dates = await table.locator("tbody td:first-child").allInnerTexts();
    expect(dates.map((date) => date.replace(/\s/g, " "))).toEqual(
      dates.map((_, at) => format.format(new Date(lines[at].posted))),
    );
  });
}
