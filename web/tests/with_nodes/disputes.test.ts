// Each operation of record DISPUTE, from the web UI.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, inject, test } from "vitest";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { chromiumPath, closePages, slowMachineMs, startBrowser, waitMs } from "../browser.ts";
import { newPerson } from "./people.ts";
import { confirm } from "./signing.ts";
import { attach, completeTask, openPage, review } from "./tasks.ts";

describe.skipIf(!program || !chromiumPath)("disputes (needs CIRCULA_BIN)", { timeout: slowMachineMs }, () => {
  let market: Rehearsal;
  let browser: Browser;
  let contract: string;
  const errors: string[] = [];
  const path = (name: string) => join(market.directory, name);
  const signIn = async (member: string) =>
    (await newPerson(browser, market, member, (error) => errors.push(error))).page;
  const run = (member: string, line: string) =>
    market.run(...line.split(" "), "-y", "--home", `homes/${member}`);
  // The signing summary on stderr precedes the JSON.
  const idOf = (member: string, line: string): string =>
    JSON.parse(/^\{.*/ms.exec(run(member, `${line} --json`))?.[0] ?? "").id;
  const tasks = (member: string) => expect.poll(() => run(member, "tasks --json"), { timeout: waitMs });
  const approve = (request: string, members: string[]) =>
    members.map((member) => idOf(member, `approval give ${request}`)).at(-1) ?? "";

  function propose(line: string, ...others: string[]): string {
    run("provider", `draft ${line} -o draft.json`);
    return approve(idOf("provider", "approval ask draft.json"), others);
  }

  function register(line: string): string {
    const id = idOf("provider", `submit ${line}`);
    run("registrar", `submit certify notice ${id}`);
    run("registrar", `submit certify issue ${id} --through 2028-12-31 --holders @provider=1000000`);
    return id;
  }

  async function signForm(page: Page, address: string, link: string, fill?: () => Promise<unknown>) {
    await openPage(page, address);
    await page.getByRole("link", { name: link, exact: true }).first().click();
    await fill?.();
    await review(page);
    await confirm(page);
  }

  // Milestone 1 is settled and paid out, and milestone 2 is held.
  const startDelivery = (n: number) =>
    run(
      "provider",
      `submit delivery start ${contract} --milestone ${n} --provider-process a --consumer-process b`,
    );

  beforeAll(async () => {
    market = rehearse("--clock", "scripted", "--time", "2026-06-01T09:00:00+08:00");
    browser = await startBrowser();
    const asset = register("asset --title Roads --content policy.txt");
    const product = register(`product --title Congestion --kind index --input ${asset} --process policy.txt`);
    const steps = [{ split: { payees: [{ party: "@provider", share_ppm: 1_000_000 }] } }];
    const terms = { rounding: "largest_remainder", steps };
    writeFileSync(
      path("split.json"),
      JSON.stringify({ register: { version: 1, product, currency: "CNY", terms } }),
    );
    const agreement = idOf("provider", "submit agreement split.json");
    const listing = propose(
      `listing list ${product} --exchange @exchange-a --agreement ${agreement} --price 100.00 --offer policy.txt`,
      "exchange-a",
    );
    const order = idOf("buyer", `submit order place ${listing} --purpose research --through 2026-06-30`);
    run("provider", `submit order accept ${order}`);
    contract = propose(
      `contract sign ${order} --acts query --through 2026-12-31 --instalment 60.00@2026-06-30 --instalment 40.00@2026-07-31 --acceptance-days 5 --forum @arbitrator --text policy.txt`,
      "buyer",
      "exchange-a",
    );
    run(
      "bank",
      "submit funds-in @buyer --exchange @exchange-a --amount 100.00 --reference T-1 --value-date 2026-05-31",
    );
    for (const n of [1, 2])
      run("buyer", `submit hold place ${contract} --milestone ${n} --through 2026-11-30`);
    startDelivery(1);
    propose(`dispute agree ${contract} --price 60.00`, "buyer", "exchange-a");
    run("exchange-a", `submit settle ${contract} --invoice policy.txt`);
    run("provider", "submit payout order --exchange @exchange-a --amount 60.00 --account 4711");
  }, slowMachineMs);
  afterEach(() => closePages(browser));
  afterAll(async () => {
    await browser?.close();
    market?.end();
    expect(errors).toEqual([]);
  }, slowMachineMs);

  test("the buyer claims a price of 0, and the seller replies", async () => {
    const buyer = await signIn("buyer");
    await signForm(buyer, `#/deal/${contract}`, "Open a dispute", async () => {
      await buyer.getByRole("combobox", { name: /^Ground/ }).selectOption("quality");
      await buyer.getByLabel(/^Price/).fill("0");
      await attach(buyer, "tests.pdf");
    });
    await tasks("provider").toContain("reply_dispute");
    await completeTask(await signIn("provider"), "reply_dispute", (page) => attach(page, "logs.zip"));
  });

  test("the forum checks the evidence, rules, and saves the proofs", async () => {
    const page = await signIn("arbitrator");
    await completeTask(page, "rule_dispute", async () => {
      await page
        .locator("//main//input[@type='file'][not(ancestor::form)]")
        .setInputFiles({ name: "received", mimeType: "text/plain", buffer: Buffer.from("tests.pdf") });
      await page.getByText("The file matches: Buyer's evidence").waitFor();
      await page.getByLabel(/^Price/).fill("45");
      await attach(page, "award.pdf");
    });
    await openPage(page, "#/disputes");
    await page.locator("tr", { hasText: "Ruled" }).getByRole("link", { name: "Data quality" }).click();
    await page.locator(".facts", { hasText: /Final price.*45\.00.*Refund.*15\.00/ }).waitFor();
    await page.locator(".proof-matches").waitFor();
    const [download] = await Promise.all([
      page.waitForEvent("download"),
      page.getByRole("button", { name: "Download case file" }).click(),
    ]);
    await download.saveAs(path("case.json"));
    expect(readFileSync(path("case.json"), "utf8")).toContain("dispute/");
    await page.goto(inject("verifier"));
    await page.setInputFiles("input[type=file]", ["case.json", "policy.txt"].map(path));
    await page.getByText("Verified", { exact: true }).first().waitFor();
  });

  test("the buyer waives its claim, withdraws a dispute, and agrees on a price", async () => {
    const page = await signIn("buyer");
    const claims = `#/account/due/${market.oid("buyer")}/${market.oid("exchange-a")}/CNY/2026-06`;
    await signForm(page, "#/balance", "Waive a claim", async () => {
      await page.getByRole("combobox", { name: /^Debtor/ }).selectOption(market.oid("provider"));
      await page.getByLabel(/^Amount/).fill("15");
    });
    await openPage(page, claims);
    await page.locator("tr", { hasText: /Debt waived.*15\.00/ }).waitFor();

    const open = (side: string) =>
      idOf(
        side,
        `submit dispute open ${contract} --milestone 2 --ground delivery --price 1.00 --evidence policy.txt`,
      );
    const withdrawn = open("buyer");
    await tasks("arbitrator").toContain(withdrawn);
    await signForm(page, `#/deal/${withdrawn}`, "Withdraw");
    startDelivery(2);
    const agreed = open("provider");
    await tasks("arbitrator").toContain(agreed);
    await signForm(page, `#/deal/${agreed}`, "Agree on a price", () => page.getByLabel(/^Price/).fill("30"));
    await tasks("provider").toContain("sign_draft");
    approve(/ap-\w{26}/.exec(run("provider", "tasks --json"))?.[0] ?? "", ["provider", "exchange-a"]);
    await openPage(page, `#/deal/${contract}`);
    await page.locator(".timeline li", { hasText: /Price set \(milestone 2\).*30\.00/ }).waitFor();
  });
});
