// Personal data from registration to seizure. The provider sells it through the web UI alone. Each test continues
// from the one before it.
import { chmodSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { barriers, chromiumPath, slowMachineMs, startBrowser, waitMs } from "../browser.ts";
import { keyFigure } from "../figures.ts";
import { expectRows } from "../rows.ts";
import { newPerson } from "./people.ts";
import { listProduct, makeProduct, registerData, reviewAndSign, textFile } from "./selling.ts";
import { signFromInbox } from "./signing.ts";
import { attach, completeTask, openPage, openTask } from "./tasks.ts";

const follow = (page: Page, name: string | RegExp) =>
  page.locator("main").getByRole("link", { name, exact: true }).first().click();
const field = (page: Page, label: string | RegExp) => page.getByLabel(label, { exact: true });
const shows = (page: Page, text: string | RegExp) =>
  page.locator("main").getByText(text).filter({ visible: true }).first().waitFor();

describe.skipIf(!program || !chromiumPath)(
  "security governance (needs chromium and CIRCULA_BIN)",
  { timeout: slowMachineMs },
  () => {
    let market: Rehearsal;
    let browser: Browser;
    let provider: Page;
    let buyer: Page;
    let regulator: Page;
    let asset: string;
    let product: string;
    const errors: string[] = [];

    const run = (member: string, line: string) => market.run(...line.split(" "), "--home", `homes/${member}`);
    const submit = (member: string, line: string): string =>
      JSON.parse(run(member, `submit ${line} --yes --json`)).id;
    const signIn = async (member: string) =>
      (await newPerson(browser, market, member, (error) => errors.push(error))).page;
    const certify = (id: string) => {
      submit("registrar", `certify notice ${id}`);
      submit("registrar", `certify issue ${id} --through 2028-12-31 --holders @provider=1000000`);
    };

    /** Signs the member's only open request, and returns the command's output. */
    async function approve(member: string): Promise<string> {
      const pending = () => /ap-[0-9a-z]{26}/.exec(run(member, "tasks --json"))?.[0];
      await expect.poll(pending, { timeout: waitMs }).toBeDefined();
      return run(member, `approval give ${pending()} --yes`);
    }

    async function createSalt(): Promise<void> {
      const [salt] = await Promise.all([
        provider.waitForEvent("download"),
        provider.getByRole("button", { name: "Create and download" }).click(),
      ]);
      await salt.saveAs(join(market.directory, salt.suggestedFilename()));
    }

    async function attachEvidence(): Promise<void> {
      await field(provider, "Evidence").setInputFiles(textFile("consents.csv", "consents"));
      await createSalt();
    }

    beforeAll(async () => {
      market = rehearse("--clock", "scripted", "--time", "2026-06-01T09:00:00+08:00");
      run("buyer", "draft org update --region 810000 -o move.json");
      run("buyer", "sign move.json --yes");
      run("regulator", "sign move.json --submit --yes");
      browser = await startBrowser();
      provider = await signIn("provider");
      buyer = await signIn("buyer");
      regulator = await signIn("regulator");
    }, slowMachineMs);
    afterEach(() => expect(errors).toEqual([]));
    afterAll(async () => {
      await browser?.close();
      await market?.end();
    }, slowMachineMs);

    test("registration salts the digests, and only the holder and supervisors see the basis", async () => {
      asset = await registerData(provider, "Card trips", async () => {
        await field(provider, "Personal information").selectOption("personal");
        await createSalt();
        await field(provider, "Legal ground").selectOption("consent");
        await field(provider, /persons$/i).fill("60,000");
        await field(provider, /purposes 1$/i).selectOption("traffic-planning");
        await attachEvidence();
      });
      certify(asset);

      const stateOf = (key: string) => JSON.parse(run("provider", `show ${key} --json`)).fields;
      for (const [file, text, { digest }] of [
        ["data.csv", "Card trips", stateOf(asset).description.content],
        ["consents.csv", "consents", stateOf(`filing/${asset}/basis`).document],
      ]) {
        writeFileSync(join(market.directory, file), text);
        chmodSync(join(market.directory, `${file}.salt`), 0o600);
        run("provider", `digest check ${file} ${digest} --salt ${file}.salt`);
      }
      for (const [page, text] of [
        [regulator, "60,000"],
        [buyer, "Visible only to the holders"],
      ] as const) {
        await openPage(page, `#/title/${asset}`);
        await shows(page, text);
        await page.locator(".proof-matches").waitFor();
      }
    });

    test("an anonymised product waits for an assessor", async () => {
      const anonymised = await makeProduct(provider, asset, "Trip counts", async () => {
        await field(provider, "Personal information").selectOption("anonymised");
        await shows(provider, "An accredited assessor must confirm");
      });
      submit("regulator", "attest credential @assessor --for deidentification --document policy.txt");
      await follow(provider, "Obtain a de-identification assessment");
      const form = await provider.getByRole("link", { name: "Form for the assessor" }).getAttribute("href");
      const assessor = await signIn("assessor");
      await openPage(assessor, form ?? "");
      await attach(assessor, "report.pdf");
      await reviewAndSign(assessor);
      await assessor.close();
      await signFromInbox(provider);
      certify(anonymised);
    });

    test("a sale abroad is blocked until the risk assessment and the export are filed", async () => {
      product = await makeProduct(provider, asset, "Rider profiles");
      certify(product);
      await listProduct(provider, product, "100", "Profiles");
      await signFromInbox(await signIn("exchange-a"));
      await provider.getByRole("link", { name: "Manage" }).click();
      const [listing] = /ls-[0-9a-z]{26}/.exec(provider.url()) ?? [];
      submit("buyer", `order place ${listing} --quantity 1 --purpose traffic-planning --through 2026-06-30`);

      await openTask(provider, "answer_order");
      await shows(provider, "This task is blocked: An assessment is missing");
      await provider.getByRole("heading", { name: "Reject the order", exact: true }).waitFor();
      await openPage(regulator, "#/security?tab=missing");
      await expectRows(regulator, "Missing assessments", [
        /^File a risk assessment.* Rider profiles .* Purchase order blocked$/,
        /^File the data export/,
      ]);
      await follow(provider, "File a risk assessment for the recipient");
      await attach(provider, "risk.pdf");
      await reviewAndSign(provider);

      await follow(provider, "Next: File the data export");
      await shows(provider, "Persons declared this year: 0");
      await field(provider, /route$/i).selectOption("assessment");
      await field(provider, /persons$/i).fill("60000");
      await field(provider, "Approving regulator").selectOption(market.oid("regulator"));
      await attach(provider, "export.pdf");
      await reviewAndSign(provider);
      await openPage(provider, "#/tasks?view=waiting");
      await provider.getByRole("row", { name: /export.*regulator/i }).waitFor();
      await signFromInbox(regulator);

      await completeTask(provider, "answer_order");
      await approve("exchange-a");
      await approve("buyer");
      submit(
        "bank",
        "funds-in @buyer --amount 150.00 --reference T-1 --exchange @exchange-a --value-date 2026-06-01",
      );
      await completeTask(buyer, "hold");
      await completeTask(provider, "deliver");

      await openPage(regulator, "#/security?tab=exports");
      await expectRows(regulator, "Exports by year", [
        /2026 60,000 Threshold: 100,000 0 Threshold: 10,000 Exempt/,
      ]);
      await follow(regulator, "View filings");
      await expectRows(regulator, "Filings", [
        /^Export filing Security assessment/,
        /^Risk assessment/,
        /^Lawful basis/,
      ]);
      await openPage(buyer, "#/security?tab=filings");
      await expectRows(buyer, "Filings", [/^Export filing/, /^Risk assessment/]);
    });

    test("the buyer erases after a withdrawal of consent, but ignores a recall", async () => {
      const basisEnd = () => JSON.parse(run("provider", `show filing/${asset}/basis --json`)).fields.to_s;
      const end = basisEnd();
      run("exchange-a", "clock advance --by 1d");
      await openPage(provider, `#/title/${asset}`);
      await follow(provider, "Record withdrawn consent");
      await field(provider, "Persons who withdrew consent").fill("12");
      await field(provider, "Persons still covered").fill("59988");
      await attachEvidence();
      await reviewAndSign(provider);
      expect(basisEnd()).toBe(end);
      await completeTask(buyer, "erase_after_withdrawal", (page) => attach(page, "erasure.pdf"));

      await openPage(regulator, `#/case/${asset}`);
      await follow(regulator, "Recall data");
      await regulator.getByLabel("Also recall derived products").check();
      await field(regulator, "Reason").fill("Forged consents");
      await attach(regulator, "recall.pdf");
      await reviewAndSign(regulator);
      run("exchange-a", "clock advance --by 30d");

      await openPage(buyer, `#/title/${product}`);
      await shows(buyer, "has recalled the source");
      await openPage(regulator, "#/");
      await keyFigure(regulator, "Overdue duties", "1");
      await regulator.locator(".key-figures a[href^='#/security']").click();
      await regulator.getByRole("heading", { name: "Duties and security" }).waitFor();
      await keyFigure(regulator, "Overdue duties", "1");
      const overdue = /Rider profiles .*Erase the recalled data View recall 23 Jun 2026 Overdue$/;
      await expectRows(regulator, "Open duties", [overdue]);
      await follow(regulator, "View recall");
      await expectRows(regulator, "Recipients and erasures", [overdue]);
      await openPage(regulator, `#/case/${asset}?tab=recipients`);
      await expectRows(regulator, "Recipients and erasures", [
        overdue,
        /withdrew consent Card trips 23 Jun 2026 Completed 2 Jun 2026$/,
      ]);
      await expect.poll(() => barriers(regulator), { timeout: waitMs }).toEqual([]);

      await completeTask(buyer, "erase_after_recall", (page) => attach(page, "erasure.pdf"));
      await openPage(provider, "#/security?tab=completed");
      await shows(provider, "Completed late");
    });

    test("the regulator seizes shares and money", async () => {
      const seize = async () => {
        await field(regulator, "Custodian").selectOption(market.oid("merchant"));
        await attach(regulator, "judgment.pdf");
        await reviewAndSign(regulator);
        await approve("merchant");
      };
      await openPage(regulator, `#/title/${asset}`);
      await regulator.locator(".page-header .badge", { hasText: "Recalled" }).waitFor();
      await follow(regulator, "Seize");
      await field(regulator, "Right").selectOption("operation");
      await field(regulator, /^Share/).fill("40");
      await seize();
      await openPage(regulator, `#/case/${asset}`);
      await expectRows(regulator, "Seizures", [/Card trips 40% /]);
      await regulator.locator(".proof-matches").waitFor();
      await follow(regulator, "Timeline");
      for (const event of ["Erasure reported", "Recalled", "Rights seized"])
        await regulator.getByRole("cell", { name: event, exact: true }).first().waitFor();

      const freeze = submit("regulator", "freeze @buyer --reason Inquiry --document policy.txt");
      await openPage(regulator, `#/regulatory-orders/${freeze}`);
      await follow(regulator, "Seize");
      await field(regulator, "Amount").fill("30");
      await seize();
      await openPage(buyer, `#/regulatory-orders/${freeze}`);
      await expectRows(buyer, "Seizures", [/30\.00 CNY/]);
      await openPage(buyer, `#/account/avail/${market.oid("buyer")}/${market.oid("exchange-a")}/CNY`);
      await follow(buyer, "View seizure");
      await buyer.getByRole("heading", { level: 1, name: "Seizure" }).waitFor();
    });

    test("a holder of important data owes yearly assessments, and its former licensee an erasure", async () => {
      const grid = submit("provider", "asset --title Grid --content policy.txt --grade 5");
      certify(grid);
      const terms =
        "--acts process --purposes research --through 2026-07-31 --retention-days 30 --signer @provider:officer --signer @provider:cdo";
      run("provider", `draft licence grant ${grid} --licensee @buyer ${terms} -o licence.json`);
      run("provider", "approval ask licence.json --yes");
      await approve("buyer");
      run("exchange-a", "decide parameter risk-required on -o switch.json");
      run("exchange-a", "sign switch.json --submit --yes");
      run("exchange-a", "clock advance --by 200d");
      await openPage(provider, "#/security?tab=missing");
      await follow(provider, "File the yearly risk assessment (2027)");
      await attach(provider, "risk-2027.pdf");
      await reviewAndSign(provider);
      await completeTask(buyer, "erase_after_licence", (page) => attach(page, "erasure.pdf"));
      await openPage(regulator, "#/security");
      await expectRows(regulator, "Open duties", [
        /Grid File the yearly risk assessment 2026 31 Dec 2026 Overdue$/,
      ]);
    });
  },
);
