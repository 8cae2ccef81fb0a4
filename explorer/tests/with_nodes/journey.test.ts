// What people come for, on pages that real nodes serve, in the market that `circula demo` invents.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { barriers, chromiumPath, closePages, slowMachineMs, startBrowser } from "../browser.ts";
import { openEachPart } from "../opened_figures.ts";
import { type Demo, program, startDemo } from "./demo.ts";
import { newPerson } from "./people.ts";

/** A folder for the pictures of the manual. */
const { CIRCULA_PICTURES: pictures } = process.env;

/** What the pages say, as somebody who reads one language knows it. */
const languages = [
  {
    locale: "en-GB",
    overview: "overview.png",
    search: "Look it up",
    holds: /holds? this title/,
    allMatch: "Holders, certificate and entries match their proofs",
    valid: /^This certificate is valid until/,
    differs: "Does not match its proof",
    year: "2023",
    month: "May 2023",
    may: /^You earned .* in May\s2023/,
    matches: "Matches its proof",
    save: "Save the proof",
    proven: /earned .* in May\s2023/,
    away: /Node 3 is unreachable/,
    whatToDo: "What to do",
  },
  {
    locale: "zh-CN",
    overview: "overview.zh.png",
    search: "查询",
    holds: /持有本产权/,
    allMatch: "权利人、凭证和登记事项均与证明一致",
    valid: /^本凭证有效期至/,
    differs: "与证明不一致",
    year: "2023年",
    month: "2023年5月",
    may: /^您在2023年5月收入/,
    matches: "与证明一致",
    save: "保存证明",
    proven: /在2023年5月收入/,
    away: /节点 3 无法连接/,
    whatToDo: "处理办法",
  },
] as const;

describe.skipIf(!program || !chromiumPath)(
  "a market in a browser (needs chromium, and CIRCULA_BIN names a program)",
  { timeout: slowMachineMs },
  () => {
    let demo: Demo;
    let output: string;
    let browser: Browser;
    const complaints: string[] = [];

    beforeAll(async () => {
      demo = startDemo();
      output = await demo.ready;
      browser = await startBrowser();
    }, slowMachineMs);
    afterEach(() => closePages(browser));
    afterAll(async () => {
      await browser?.close();
      await demo?.end();
      expect(complaints).toEqual([]);
    }, slowMachineMs);

    async function open(address: string, locale: string, offline = false): Promise<Page> {
      const context = await browser.newContext({ locale, offline, viewport: { width: 1000, height: 750 } });
      const page = await context.newPage();
      page.setDefaultTimeout(slowMachineMs);
      page.on("pageerror", (fault) => complaints.push(fault.message));
      page.on("console", (message) => {
        // The browser reports each answer that is not 2xx; pages show those themselves.
        const isAnswer = message.text().startsWith("Failed to load resource");
        if (message.type() === "error" && !isAnswer) complaints.push(message.text());
      });
      const { origin } = new URL(address);
      page.on("request", (request) => {
        if (new URL(request.url()).origin !== origin) complaints.push(`asked for ${request.url()}`);
      });
      await page.goto(address);
      return page;
    }
    async function picture(page: Page, name: string) {
      const isEnglish = (await page.locator("html").getAttribute("lang"))?.startsWith("en");
      if (pictures && isEnglish) await page.screenshot({ path: join(pictures, `${name}.png`) });
    }
    async function overviewPicture(page: Page, file: string) {
      if (!pictures) return;
      await page.evaluate(() => scrollTo(0, 0));
      const top = await page.locator("h1").evaluate((heading) => heading.getBoundingClientRect().top);
      const bottom = await page.locator("svg.flow").evaluate((chart) => chart.getBoundingClientRect().bottom);
      const clip = { x: 0, y: top - 24, width: 1000, height: bottom - top + 32 };
      await page.screenshot({ path: join(pictures, file), fullPage: true, clip });
    }
    /** Signs in, and goes on to a page that the header names. */
    async function signIn(member: string, locale: string, to: string) {
      const page = await open(demo.run(member, "page").trim(), locale);
      // Visitors see some of these links too, and following one too early abandons the sign-in.
      await page.waitForURL((url) => !url.hash.startsWith("#/sign-in"));
      await page.getByRole("navigation").locator(`a[href='#/${to}']`).click();
      return page;
    }
    const answer = (page: Page, name: RegExp) => page.getByRole("heading", { level: 1, name }).waitFor();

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

    test.each(languages)(
      "every page of the market opens, and has no barriers: $locale",
      async ({ locale }) => {
        const visit = async (page: Page, address: string) => {
          await page.evaluate((hash) => {
            location.hash = hash;
          }, address);
          await page.reload();
          await page.locator("main h1").waitFor();
          await page.waitForLoadState("networkidle");
          expect([address, await page.locator(".problem").allInnerTexts()]).toEqual([address, []]);
          expect([address, ...(await barriers(page))]).toEqual([address]);
        };
        /** The first link there to a page of this kind. */
        const linkTo = async (page: Page, kind: string) =>
          (await page.locator(`a[href^='#/${kind}/']`).first().getAttribute("href")) ?? `no link to ${kind}`;

        const vendor = await signIn("vendor-b", locale, "income");
        const sales = "sales?from=2023-01&to=2023-05";
        const counted = ["institutions", "listed", "dormant"];
        const lines = [...counted, sales, `${sales}&exchange=reported`, `${sales}&role=provider`];
        const market = [...lines.map((figure) => `#/market/2023/${figure}`), "#/market"];
        for (const address of ["#/", "#/income", "#/tasks", "#/sell", "#/draft", ...market]) {
          await visit(vendor, address);
        }
        await visit(vendor, await linkTo(vendor, "organisation"));
        const [deal, title] = [await linkTo(vendor, "deal"), await linkTo(vendor, "title")];
        for (const address of [deal, title]) await visit(vendor, address);

        const exchange = await signIn("exchange-a", locale, "nodes");
        for (const address of ["#/", "#/tasks", "#/month"]) await visit(exchange, address);
        await visit(exchange, await linkTo(exchange, "account"));

        const regulator = await signIn("regulator", locale, "nodes");
        for (const address of ["#/", "#/case", title.replace("title", "case")])
          await visit(regulator, address);
      },
    );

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

    test("behind each part of the market's value an auditor finds the sales that it adds up", async () => {
      const page = await signIn("auditor", "en-GB", "market");
      expect((await openEachPart(page)).length).toBeGreaterThan(2);
    });

    // The remaining tests change the ledger.
    const noInput = async () => {};
    const enter = (label: string | RegExp, text: string) => (page: Page) => page.getByLabel(label).fill(text);
    const invoice = { name: "invoice.txt", mimeType: "text/plain", buffer: Buffer.from("invoice") };

    test.each<[string, string, (page: Page) => Promise<void>]>([
      ["provider", "Accept or reject the order", noInput],
      ["vendor-b", "Deliver", noInput],
      ["exchange-a", "Settle the sale", (page) => page.getByLabel("Invoice").setInputFiles(invoice)],
      ["buyer", "Accept or reject the delivery", noInput],
      ["registrar", "Issue the certificate", enter("Valid until", "2025-07-31")],
      ["bank", "Pay out the money", enter(/reference/, "T-1")],
      ["regulator", "Decide on the overdue objection", enter("Reason", "No evidence")],
    ])("%s completes a task with the printed link and key: %s", async (member, task, fill) => {
      const [, key, link] = new RegExp(`${member}/keys/(\\w+)\\.pem\\)\\s+(\\S+)`).exec(output) ?? [];
      expect(link).toMatch(/^http:/);
      const run = (...words: string[]) => execFileSync(program, words, { encoding: "utf8" });
      const market = { directory: demo.directory, run };
      const person = await newPerson(browser, market, member, (about) => complaints.push(about), link);
      await person.take(task, () => fill(person.page));
      await person.sign(key);
      await person.send();
    });

    test("the demo summarises its checks, and its suggested commands work", () => {
      expect(output).toMatch(/^\d+ passed, 0 failed$/m);
      expect(output).not.toContain("Receipt verifies offline");
      expect(demo.run("buyer", "clock")).toContain("2023-07-31");
      for (const command of output.match(/^ {2}(?!http).+/gm) ?? []) execFileSync("sh", ["-c", command]);
      expect(demo.run("exchange-a", "clock")).toContain("2023-08-07");
    });

    test("whoever runs a node sees that another one is away, and what to do", async () => {
      const pages = await Promise.all(languages.map(({ locale }) => signIn("exchange-a", locale, "nodes")));
      demo.kill(3);
      for (const [at, say] of languages.entries()) {
        const page = pages[at] as Page;
        const section = page.locator("section").filter({ hasText: say.away });
        await section.getByText(say.whatToDo).waitFor();
        expect(await barriers(page)).toEqual([]);
        await picture(page, "nodes");
      }
    });
  },
);
