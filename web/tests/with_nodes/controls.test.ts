// Approval policies and mandates in the web UI, the SDK and the command line, with production's cooling period.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { askApproval, Contract, draftRecord, Order, objectId, openSession, readDraft, toHex } from "circula";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { signersOf } from "../../../sdk/js/src/records/draft.ts";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { barriers, chromiumPath, closePages, slowMachineMs, startBrowser } from "../browser.ts";
import { newPerson, type PersonOptions } from "./people.ts";
import { confirm, signFromInbox } from "./signing.ts";
import { attach, completeTask, openPage, review } from "./tasks.ts";

const follow = (page: Page, name: string) =>
  page.locator("main").getByRole("link", { name, exact: true }).click();
const row = (page: Page, table: string, hasText: RegExp) =>
  page.getByRole("table", { name: table }).locator("tr", { hasText }).first().waitFor();
const sign = (page: Page) => review(page).then(() => confirm(page));

describe.skipIf(!chromiumPath || !program)(
  "approvals and mandates (needs chromium and CIRCULA_BIN)",
  { timeout: slowMachineMs },
  () => {
    let browser: Browser;
    let market: Rehearsal;
    let listing: string;
    const errors: string[] = [];
    const signIn = async (member: string, options?: PersonOptions) =>
      (await newPerson(browser, market, member, (error) => errors.push(error), options)).page;
    const openTab = (page: Page, member: string) =>
      openPage(page, `#/organisation/${market.oid(member)}?tab=approvals`);
    const keyOf = async (member: string, usage: string) => toHex((await market.signer(member, usage)).key);

    const run = (member: string, command: string) =>
      market.run(...command.split(" "), "--yes", "--home", `homes/${member}`);
    const idOf = (prefix: string, output: string) => output.match(`${prefix}-\\w{26}`)?.[0] ?? "";
    const draftIn = (file: string) => readDraft(readFileSync(join(market.directory, file), "utf8"));
    const wait = (time: string) => run("exchange-a", `clock advance --by ${time}`);
    function request(member: string, record: string): string {
      run(member, `draft ${record} -o draft.json`);
      return idOf("ap", run(member, "approval ask draft.json"));
    }
    function certify(id: string): string {
      run("registrar", `submit certify notice ${id}`);
      wait("10d");
      run("registrar", `submit certify issue ${id} --through 2028-12-31 --holders @provider=1000000`);
      return id;
    }
    const ordering = (quantity: number) =>
      `order place ${listing} --quantity ${quantity} --purpose research --through 2026-11-30`;

    beforeAll(async () => {
      market = rehearse("--profile", "production", "--clock", "scripted", "--time", "2026-07-01");
      const asset = certify(idOf("as", run("provider", "submit asset --title Roads --content policy.txt")));
      const making = `submit product --title Traffic --kind index --input ${asset} --process policy.txt`;
      const product = certify(idOf("pd", run("provider", making)));
      const steps = [{ split: { payees: [{ party: "@provider", share_ppm: 1_000_000 }] } }];
      const register = {
        version: 1,
        product,
        currency: "CNY",
        terms: { rounding: "largest_remainder", steps },
      };
      writeFileSync(join(market.directory, "terms.json"), JSON.stringify({ register }));
      const agreement = idOf("ag", run("provider", "submit agreement terms.json"));
      const offer = `--exchange @exchange-a --agreement ${agreement} --price 10000.00 --offer policy.txt`;
      listing = idOf(
        "ls",
        run("exchange-a", `approval give ${request("provider", `listing list ${product} ${offer}`)}`),
      );
      browser = await startBrowser();
    }, slowMachineMs);
    afterEach(async () => {
      await closePages(browser);
      expect(errors.splice(0)).toEqual([]);
    });
    afterAll(async () => {
      await browser?.close();
      market?.end();
    }, slowMachineMs);

    test("a contract waits three days for the CDO, who also cancels the policy's removal", async () => {
      const page = await signIn("buyer");
      await openTab(page, "buyer");
      await follow(page, "Appoint a CDO");
      await attach(page, "appointment.txt");
      await sign(page);
      await openTab(page, "buyer");
      await follow(page, "Set policy");
      await page.getByRole("button", { name: /^Add/ }).first().click();
      await page.getByLabel("Record type").selectOption({ label: "Contract" });
      await page.getByLabel("Minimum amount").fill("500,000");
      await page.getByLabel("CDO keys").fill("1");
      await page.getByLabel("Finance keys").fill("1");
      await sign(page);
      await openTab(page, "buyer");
      await row(page, "Pending policy", /Contract.*500,000\.00.*1 × Chief Data Officer \+ 1 × Finance/);
      wait("1d");

      const order = idOf("or", run("buyer", `submit ${ordering(50)}`));
      run("provider", `submit order accept ${order}`);
      const terms =
        "--acts process --through 2027-12-31 --acceptance-days 5 --forum @arbitrator --text policy.txt";
      const finance = await market.signer("buyer", "finance");
      const approval = request(
        "provider",
        `contract sign ${order} --instalment 500000.00@2026-12-31 ${terms} --signer ${toHex(finance.key)}`,
      );
      const session = await openSession({ url: market.url }, finance.seed);
      const body = draftIn("draft.json").records[0]?.body ?? {};
      const bySdk = await draftRecord(session, Contract, body, {
        chainId: market.chainId,
        author: finance.key,
      });
      expect(signersOf(bySdk)).toHaveLength(4);
      run("exchange-a", `approval give ${approval}`);
      run("buyer", `approval give ${approval} --key finance`);
      wait("3d");
      const cdo = await signIn("buyer", { keys: ["cdo"] });
      await signFromInbox(cdo);
      run("buyer", "submit approval-policy set");
      await completeTask(cdo, "review_policy", () => row(cdo, "Approval policy", /500,000\.00/));
      wait("1d");

      await openTab(cdo, "buyer");
      await row(cdo, "Approval policy", /500,000\.00/);
      await row(
        cdo,
        "Recent approvals",
        RegExp(`500,000.00.*${(await keyOf("buyer", "cdo")).slice(0, 10)}.*Finance`),
      );
      await cdo.locator(".proof-matches").waitFor();
      expect(await barriers(cdo)).toEqual([]);
    });

    test("a broker orders within its mandate and under its principal's policy", async () => {
      run("merchant", "submit approval-policy set --rule order:50000.00:cdo");
      wait("1d");
      const principal = await signIn("merchant");
      await openTab(principal, "merchant");
      await follow(principal, "Grant a mandate");
      await principal.getByLabel("Agent", { exact: true }).selectOption(market.oid("broker"));
      await principal.getByLabel("Purchase orders").check();
      await principal.getByLabel("Limit per deal").fill("50000");
      await principal.getByLabel("Total limit").fill("120000");
      await principal.locator("[type=date]").fill("2026-12-31");
      await sign(principal);
      const broker = await signIn("broker");
      await signFromInbox(broker);

      await openPage(broker, `#/listing/${listing}`);
      await follow(broker, "Order");
      const [mandate = ""] = await broker.getByLabel("On behalf of").selectOption({ index: 1 });
      await review(broker);
      await broker.getByText(/Signed by .* as the agent of/).waitFor();
      await confirm(broker);
      await broker.getByText("Awaiting seller").waitFor();

      await openPage(
        broker,
        `#/new/order%20place?place.listing=${listing}&place.quantity=5&place.open_until_s=2026-12-01`,
      );
      await broker.getByLabel("On behalf of").selectOption(mandate);
      await sign(broker);
      await signFromInbox(principal);

      const { key, seed } = await market.signer("broker", "cdo");
      const node = await openSession({ url: market.url }, seed);
      const onBehalf = { principal: market.oid("merchant"), mandate: objectId("mandate", mandate) };
      const place = {
        listing: objectId("listing", listing),
        price_version: 1,
        quantity: 5,
        total_minor: 5_000_000n,
        open_until_s: 1_800_000_000n,
      };
      const draft = () =>
        draftRecord(node, Order, { place }, { chainId: market.chainId, author: key, onBehalf });
      const { id, missing } = await askApproval(node, await draft(), seed);
      expect(missing).toEqual([await keyOf("merchant", "cdo")]);
      run("merchant", `approval give ${id}`);
      await expect(draft()).rejects.toMatchObject({ code: "E_DELEGATION" });

      await openTab(broker, "merchant");
      await broker.getByText(/Only the organisation and its supervisors/).waitFor();
      await row(broker, "Mandates", /50,000\.00.*10,000\.00/);
      await follow(broker, "Revoke");
      await sign(broker);
      expect(() => run("broker", `submit ${ordering(1)} --on-behalf @merchant`)).toThrow(/no mandate/);
    });

    test("drafts skip an expired deputy, and a draft that predates the policy is not sent", async () => {
      run("vendor-b", "key new deputy --usage cdo");
      run("vendor-b", "submit key add deputy --through 2026-08-31");
      run("vendor-b", `draft ${ordering(1)} --key cdo -o early.json`);
      run("vendor-b", "submit approval-policy set --rule order:cdo,cdo");
      wait("1d");
      expect(() => run("vendor-b", "approval ask early.json")).toThrow(/create a new draft/);
      const signers = () => {
        run("vendor-b", `draft ${ordering(1)} --key cdo -o late.json`);
        return signersOf(draftIn("late.json"));
      };
      expect(signers()).toContain(await keyOf("vendor-b", "deputy"));
      wait("60d");
      expect(signers()).toHaveLength(1);
      const page = await signIn("vendor-b");
      await openTab(page, "vendor-b");
      await page.getByText(/requires more keys than the organisation has/).waitFor();
    });
  },
);
