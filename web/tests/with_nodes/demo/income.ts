import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { verify } from "circula";
import { expect, test } from "vitest";
import { barriers } from "../../browser.ts";
import { chartTotal, downloaded, keyFigure } from "../../figures.ts";
import { demo, open, signIn } from "./fixture.ts";

const languages = [
  {
    locale: "en-GB",
    total: "Total income",
    matches: "Ledger data matches its proof",
    save: "Save the proof",
    proven: /earned .* in May\s2023/,
  },
  {
    locale: "zh-CN",
    total: "收入合计",
    matches: "账本数据与证明一致",
    save: "保存证明",
    proven: /在2023年5月收入/,
  },
] as const;

export default function tests(): void {
  test.each(languages)("a vendor sees a month's income, and proves it elsewhere: $locale", async (say) => {
    const page = await signIn("vendor-b", say.locale, "income");
    await page.locator(".page-header select").last().selectOption("2023-05");
    const statement = demo.run("vendor-b", "statement", "--income", "--month", "2023-05");
    const [, amount = "none"] = /: ([\d,.]+) CNY/.exec(statement) ?? [];
    await keyFigure(page, say.total, amount);
    expect(await chartTotal(page)).toBe(BigInt(amount.replace(/[,.]/g, "")));
    expect(await barriers(page)).toEqual([]);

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
    await elsewhere.getByText(say.proven).waitFor();
    expect(await barriers(elsewhere)).toEqual([]);
  });

  test("a statement downloads in two clicks from the home page, with its proof or as CSV", async () => {
    const page = await signIn("vendor-b", "en-GB", "statements");
    const command = (...more: string[]) =>
      demo.run("vendor-b", "statement", "--income", "--currency", "CNY", "-q", ...more);
    const march = page.getByRole("row", { name: "March 2023" });
    const total = await march.getByRole("cell").nth(1).innerText();
    expect(total.replace(/[,.]/g, "")).toBe(
      String(JSON.parse(command("--month", "2023-03", "--json")).lines_minor),
    );
    expect(await downloaded(march.getByRole("button", { name: "CSV" }))).toBe(
      command("--month", "2023-03", "--format", "csv"),
    );
    const html = await downloaded(march.getByRole("button", { name: "Statement" }));
    expect(html).toContain(total);
    const policy = readFileSync(join(demo.directory, "policy.txt"), "utf8");
    expect(verify(html, policy)).toMatchObject({ kind: "document", verified: true });

    // A whole year needs more than one batch of name proofs.
    await page.goto(new URL("#/income/2023", page.url()).href);
    const year = await downloaded(page.getByRole("button", { name: "Download statement" }));
    const file = join(demo.directory, "income-2023.html");
    command("--year", "2023", "--format", "html", "-o", file);
    const rows = (text: string) => text.match(/<tr.*<\/tr>/g);
    expect(rows(year)?.length).toBeGreaterThan(100);
    expect(rows(year)).toEqual(rows(readFileSync(file, "utf8")));
  });

  test.each(["provider", "vendor-b", "merchant", "broker"])(
    "%s opens on a positive month",
    async (member) => {
      const page = await open(demo.link(member), "en-GB");
      const total = page.locator(".key-figures > div", { hasText: "Total income" });
      expect(await total.innerText()).toMatch(/^Total income\s+[1-9][\d,.]+\s*CNY\s+July\s2023/);
      expect((await page.locator(".key-value").allInnerTexts()).join()).not.toContain("−");
    },
  );

  test("a negative total is explained by its parts", async () => {
    // This seller pays a guarantee before the market's first sale.
    const page = await open(demo.link("auditor"), "en-GB");
    await page.waitForURL((url) => !url.hash.startsWith("#/sign-in"));
    await page.goto(new URL("#/income/2022-10?org=91990000000001001F", page.url()).href);
    const banner = page.locator(".banner", { hasText: "Deductions exceed sales" });
    await banner.getByRole("link", { name: "Guarantees −90,000.00" }).waitFor();
  });

  test("the balance matches its proofs, and opens the account", async () => {
    const page = await signIn("vendor-b", "en-GB", "balance");
    const available = page.locator("td[data-title=Available] a").first();
    const [amount = ""] = (await available.innerText()).split(/\s/);
    await page.locator(".proof-matches").waitFor();
    await available.click();
    await keyFigure(page, "Closing balance", amount);
  });

  test("an exchange reconciles a month, and opens a settled sale", async () => {
    const page = await signIn("exchange-a", "en-GB", "settlements");
    const settle = page
      .getByRole("table", { name: "Awaiting settlement" })
      .getByRole("link", { name: "Settle", exact: true });
    expect(await settle.first().getAttribute("href")).toMatch(/^#\/tasks\/ct-\w+\/settle\/1$/);
    const sale = page.getByRole("table", { name: "Settled in 2023" }).locator("td:last-child a").first();
    const amount = await sale.innerText();
    await sale.click();
    await keyFigure(page, "Sale amount", amount);

    await page.goto(new URL("#/month/2023-03", page.url()).href);
    const options =
      "--account --exchange @exchange-a --kind bank --currency CNY --month 2023-03 --format csv -q";
    const buffer = Buffer.from(demo.run("exchange-a", "statement", ...options.split(" ")));
    await page
      .getByLabel("Bank statement")
      .setInputFiles({ name: "march.csv", mimeType: "text/csv", buffer });
    await page.getByRole("heading", { name: "Reconciled" }).waitFor();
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
    const page = await open(demo.link(member), locale);
    await page.waitForURL((url) => !url.hash.startsWith("#/sign-in"));
    const address = kind ? `#/account/${kind}/${org}/${exchange}/CNY/2023` : "#/income/2023/lines";
    await page.goto(new URL(address, page.url()).href);
    const table = page.locator("figure.table").filter({ hasText: /Posting date|入账日期/ });
    await page.locator(".proof-matches").first().waitFor();

    expect(await downloaded(table.getByRole("button", { name: /CSV/ }))).toBe(command("--format", "csv"));

    const total = await table.locator("tfoot td").last().innerText();
    expect(BigInt(total.replace(/[,.]/g, ""))).toBe(BigInt(kind ? closing_minor : lines_minor));
    const format = new Intl.DateTimeFormat(locale, { dateStyle: "medium", timeZone: "Asia/Shanghai" });
    const dates = await table.locator("tbody td:first-child").allInnerTexts();
    expect(dates.map((date) => date.replace(/\s/g, " "))).toEqual(
      dates.map((_, at) => format.format(new Date(lines[at].posted))),
    );
  });
}
