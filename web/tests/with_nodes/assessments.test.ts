// A product is assessed, listed and reported on. Each test continues from the previous one.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { chromiumPath, slowMachineMs, startBrowser } from "../browser.ts";
import { newPerson, type Person } from "./people.ts";
import { reviewAndSign } from "./selling.ts";
import { attach, openPage } from "./tasks.ts";

const follow = (page: Page, name: string) =>
  page.locator("main").getByRole("link", { name, exact: true }).click();
const row = (page: Page, table: string, hasText: RegExp) =>
  page.getByRole("table", { name: table }).locator("tr", { hasText });

describe.skipIf(!program || !chromiumPath)(
  "assessments (needs CIRCULA_BIN)",
  { timeout: slowMachineMs },
  () => {
    let market: Rehearsal;
    let browser: Browser;
    let provider: Person;
    let asset: string;
    let product: string;
    let agreement: string;
    let drafts = 0;
    const errors: string[] = [];
    const signIn = (member: string) => newPerson(browser, market, member, (error) => errors.push(error));
    const path = (name: string) => join(market.directory, name);
    const run = (member: string, line: string, ...more: string[]) =>
      market.run(...line.split(" "), ...more, "--home", `homes/${member}`);
    const created = (member: string, line: string, ...more: string[]): string =>
      JSON.parse(/^\{.*/ms.exec(run(member, line, ...more, "--yes", "--json"))?.[0] ?? "").id;

    function jointly(author: string, signer: string, line: string, ...more: string[]): void {
      drafts += 1;
      run(author, `draft ${line} -o ${drafts}.json`, ...more);
      run(signer, `approval give ${created(author, `approval ask ${drafts}.json`)} --yes`);
    }
    const assess = (line: string, ...more: string[]) =>
      jointly("assessor", "provider", `attest ${line} --document policy.txt`, ...more);

    function certified(id: string): string {
      run("registrar", `submit certify notice ${id}`);
      run("registrar", `submit certify issue ${id} --through 2028-12-31 --holders @provider=1000000 --yes`);
      return id;
    }

    beforeAll(async () => {
      market = rehearse("--clock", "scripted", "--time", "2026-12-21T09:00:00+08:00");
      asset = certified(
        created("provider", "submit asset --title Roads --content policy.txt --standards", "GB/T 36344-2018"),
      );
      product = certified(
        created(
          "provider",
          `submit product --title Traffic --kind index --input ${asset} --process policy.txt`,
        ),
      );
      const terms = {
        rounding: "largest_remainder",
        steps: [{ split: { payees: [{ party: "@provider", share_ppm: 1_000_000 }] } }],
      };
      writeFileSync(
        path("split.json"),
        JSON.stringify({ register: { version: 1, product, currency: "CNY", terms } }),
      );
      agreement = created("provider", "submit agreement split.json");
      run("exchange-a", "decide parameter compliance-required on -o switch.json");
      run("exchange-a", "sign switch.json --yes");
      run("exchange-a", "submit switch.json");
      browser = await startBrowser();
      provider = await signIn("provider");
    }, slowMachineMs);
    afterEach(() => expect(errors).toEqual([]));
    afterAll(async () => {
      await browser?.close();
      market?.end();
    }, slowMachineMs);

    test("a regulator accredits an assessor, which a blocked seller then finds", async () => {
      const { page, go } = await signIn("regulator");
      await go(`#/organisation/${market.oid("assessor")}`);
      await follow(page, "Accredit as assessor");
      for (const name of [/quality/i, /compliance/i, /conformity/i, /valuation/i])
        await page.getByRole("checkbox", { name }).check();
      await attach(page, "credential.txt");
      await reviewAndSign(page);
      await go(`#/organisation/${market.oid("assessor")}?tab=credentials`);
      await row(page, "Credentials", /Valuation.*In force.*Revoke/).waitFor();

      await provider.go(`#/sell/${product}`);
      await provider.page.getByText("A compliance assessment is required").waitFor();
      await follow(provider.page, "How to get assessed");
      await row(provider.page, "Accredited assessors", /Compliance/).waitFor();
    });

    test("a buyer sees current and earlier assessments, but no valuation", async () => {
      for (const accuracy of [0, 97.5]) {
        writeFileSync(
          path("scores.csv"),
          `规范性,99%\n完整性,98%\n准确性,${accuracy}%\n一致性,96%\n时效性,95%\n可访问性,94%\n`,
        );
        assess(`quality ${product} --figures scores.csv --through 2026-12-29`);
      }
      assess(`compliance ${product}`);
      assess(`conformity ${product}`, "--standard", "GB/T 36344-2018");
      assess(`valuation ${product} --value 3000000.00 --methods cost,income`);
      jointly(
        "provider",
        "exchange-a",
        `listing list ${product} --exchange @exchange-a --agreement ${agreement} --price 10.00 --offer policy.txt`,
      );

      const { page, go } = await signIn("buyer");
      await go("#/catalogue?assessed=compliance");
      await page
        .locator(".tile", { hasText: /Quality 94%–99%.*Compliance passed.*Standard attested/ })
        .getByRole("link")
        .click();
      await page.locator("summary", { hasText: "Assessment reports" }).click();
      await page
        .locator("section", { hasText: /Data quality.*In force.*29\sDecember\s2026.*Accuracy97\.5%/ })
        .waitFor();
      await row(page, "Standards attested", /Evaluation indicators for data quality/).waitFor();
      await row(page, "Earlier reports", /Accuracy 0%.*Replaced/).waitFor();
      await page.locator(".proof-matches").waitFor();
      expect(await page.locator("main").innerText()).not.toContain("Valuation");
    });

    test("the market links its coverage figures to their items", async () => {
      run("provider", "submit attest cdo --document policy.txt --yes");
      const { page, go } = provider;
      await go("#/market?tab=standards");
      await row(page, "Current coverage", /GB\/T 36344-2018.*11$/)
        .getByRole("link")
        .first()
        .click();
      await follow(page, "Roads");
      await page.locator("section", { hasText: /claimed by the applicant.*GB\/T 36344-2018/ }).waitFor();
      await go("#/market?tab=cdo");
      await page.locator("td[data-title='With a CDO'] a").click();
      await page.getByRole("table", { name: "With a CDO" }).getByRole("link").click();
      await row(page, "Credentials", /Chief Data Officer.*In force/).waitFor();
    });

    test("an assessor revokes from its home page, and the title shows each status", async () => {
      const { page, go } = await signIn("assessor");
      await row(page, "Attestations issued", /Traffic.*Compliance/)
        .getByRole("link", { name: "Revoke" })
        .click();
      await page.getByLabel("Reason").fill("Sampling error");
      await reviewAndSign(page);
      await go("#/assessments");
      await page
        .locator("section", { hasText: "New attestation" })
        .getByRole("link", { name: "Data quality" })
        .click();
      await page.getByLabel("Accuracy").waitFor();

      run("exchange-a", "clock advance --by 14d");
      await provider.go(`#/title/${product}?tab=assessments`);
      await row(provider.page, "Compliance", /Revoked.*Sampling error/).waitFor();
      await row(provider.page, "Valuations", /3,000,000\.00/).waitFor();
      await provider.page.locator("section", { hasText: /Data quality.*Expired/ }).waitFor();
      await provider.page.locator(".proof-matches").waitFor();
      expect(await row(provider.page, "Earlier reports", /Compliance/).count()).toBe(0);
    });

    test.each(["2026", "2027"])("the downloads for %s match the command line", async (year) => {
      const { page, press } = provider;
      const download = async (button: RegExp) =>
        (await Promise.all([page.waitForEvent("download"), press(button)]))[0].path();
      await openPage(page, `#/asset-report?year=${year}`);
      await row(page, year, /Traffic.*Appraised value.*3,000,000\.00/).waitFor();
      const { proven } = JSON.parse(run("buyer", "verify --json", await download(/with proofs/)));
      expect(proven).toMatchObject({
        year,
        provisional: year === "2027",
        titles: [{ id: asset }, { id: product }],
      });
      run("provider", `report assets --year ${year} -o ${year}.csv`);
      expect(readFileSync(await download(/CSV/), "utf8")).toBe(readFileSync(path(`${year}.csv`), "utf8"));
    });

    test("no report is shown if the node answers with another subject's proof", async () => {
      const { page } = provider;
      const body = await (await fetch(`${market.url}/v1/proofs/pledged/${asset}?before=2027-01-01`)).text();
      await page.route("**/v1/proofs/pledged/**", (route) => route.fulfill({ body }));
      await openPage(page, "#/asset-report?year=2026");
      await page.getByRole("alert").filter({ hasText: /proof/ }).waitFor();
      expect(await page.getByRole("table").count()).toBe(0);
    });
  },
);
