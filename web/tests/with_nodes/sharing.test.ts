// Government sharing in the web UI, from the review of entries to the data authority's figures.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { barriers, chromiumPath, slowMachineMs, startBrowser, waitMs } from "../browser.ts";
import { measureFromNow } from "./effort.ts";
import { newPerson } from "./people.ts";
import { confirm } from "./signing.ts";
import { attach, openPage, review } from "./tasks.ts";

describe.skipIf(!program || !chromiumPath)("sharing (needs CIRCULA_BIN)", { timeout: slowMachineMs }, () => {
  let market: Rehearsal;
  let browser: Browser;
  let provider: Awaited<ReturnType<typeof signIn>>;
  let receiver: typeof provider;
  let regulator: typeof provider;
  const errors: string[] = [];
  const run = (member: string, line: string) => market.run(...line.split(" "), "--home", `homes/${member}`);

  async function signIn(member: string) {
    const { page } = await newPerson(browser, market, member, (error) => errors.push(error));
    const follow = (name: string) => page.getByRole("main").getByRole("link", { name, exact: true }).click();
    return {
      page,
      follow,
      async open(address: string, ...links: string[]) {
        await openPage(page, address);
        for (const name of links) await follow(name);
      },
      async sign() {
        await review(page);
        await confirm(page);
        await page.locator("[data-result=accepted]").waitFor();
      },
      offers: (...names: string[]) =>
        expect
          .poll(() => page.locator(".page-header .actions a").allInnerTexts(), { timeout: waitMs })
          .toEqual(names),
      row: (text: RegExp) =>
        expect
          .poll(async () => (await page.locator("tr").allTextContents()).join("\n"), { timeout: waitMs })
          .toMatch(text),
    };
  }

  beforeAll(async () => {
    market = rehearse("--clock", "scripted", "--time", "2026-02-09T09:00:00+08:00", "--holidays", "official");
    browser = await startBrowser();
    for (const member of ["department", "tax-authority"])
      run("regulator", `submit attest credential @${member} --for department --document policy.txt --yes`);
    for (const name of ["Births", "Deaths"])
      run(
        "department",
        `submit catalogue enter --code ${name} --name ${name} --data-items date,place --attribute conditional --conditions Benefits --modes api --grade 2 --personal none --yes`,
      );
    provider = await signIn("department");
    receiver = await signIn("tax-authority");
    regulator = await signIn("regulator");
  }, slowMachineMs);
  afterAll(async () => {
    await browser?.close();
    market?.end();
    expect(errors).toEqual([]);
  }, slowMachineMs);

  test("the regulator publishes two entries with one signature", async () => {
    const { page } = regulator;
    await regulator.open("#/sharing/review");
    await page.getByRole("button", { name: /^Select all/ }).click();
    await page.locator("main .primary").click();
    await page.locator("fieldset", { hasText: /Deaths.*Benefits.*date · place/ }).waitFor();
    await page.getByLabel("Approve the revision").check();
    await regulator.sign();
    await regulator.open("#/market", "Unused data");
    await regulator.row(/department.*Catalogue entries22100%/);
  });

  test("a change is prefilled, and its review marks the difference", async () => {
    await provider.open("#/sharing", "My entries", "Deaths", "Edit");
    await provider.page.getByRole("textbox", { name: /^Name/ }).fill("Burials");
    await provider.sign();
    await regulator.open("#/catalogue?q=deaths", "Deaths", "Return");
    await regulator.page.getByLabel(/^Reason/).fill("Keep the legal name");
    expect(await regulator.page.locator(".facts dd", { hasText: "Changed" }).allTextContents()).toEqual([
      "Burials Changed",
    ]);
    await regulator.sign();
    await provider.open("#/sharing/entries?status=returned", "Deaths");
    await provider.page.locator("dd", { hasText: "Keep the legal name" }).waitFor();
  });

  test("a request shows its deadline, and a late grant appears in the figures", async () => {
    const { page } = receiver;
    await receiver.open("#/catalogue?q=births", "Births");
    const asking = await measureFromNow(page);
    await receiver.follow("Request data");
    await page.getByLabel(/^Purposes 1$/).selectOption("research");
    await page.getByLabel(/scenario/i).fill("Child allowance");
    await page.locator("main input[type=date]").fill("2026-12-31");
    await attach(page, "duty.txt");
    await receiver.sign();
    expect(asking).toMatchObject({ clicks: 2, signatures: 1 });
    await receiver.follow("View sharing request");
    await receiver.row(/Answer.*28\sFeb\s2026/);
    await page.locator(".proof-matches").waitFor();
    await receiver.offers("End");
    expect(await barriers(page)).toEqual([]);

    run("exchange-a", "clock advance --by 21d");
    await provider.open("#/sharing");
    await provider.row(/Births.*Overdue/);
    await provider.follow("Births");
    await provider.page
      .getByLabel("Check a document")
      .setInputFiles({ name: "copy.txt", mimeType: "text/plain", buffer: Buffer.from("duty.txt") });
    await provider.page.getByText("This is the legal basis").waitFor();
    // A late answer can no longer be postponed.
    await provider.offers("Grant", "Refuse", "End");
    const granting = await measureFromNow(provider.page);
    await provider.follow("Grant");
    await provider.sign();
    expect(granting).toMatchObject({ clicks: 2, signatures: 1 });
    await provider.follow("View sharing request");
    await provider.offers("Confirm provision", "End");

    // The Spring Festival leaves 11 working days until 2 March.
    await regulator.open("#/sharing");
    await regulator.row(/department.*11\.0/);
    expect(run("regulator", "report sharing -o sharing.csv")).toMatch(/1 +0 +0 +11\.0 +1 +0 +0 +@department/);
    expect(readFileSync(join(market.directory, "sharing.csv"), "utf8")).toContain(",2,0,1,0,1,1,0,11,11,0");
  });

  test("the entry that nobody uses is found and retired", async () => {
    await provider.open("#/market?tab=unused&province=");
    await provider.page.locator("a[href*='holder=']").click();
    await provider.follow("Deaths");
    await provider.follow("Retire");
    await provider.sign();
    await regulator.open("#/catalogue", "Deaths", "Approve");
    await regulator.sign();
    expect(run("buyer", "find deaths --kind catalogue")).toContain("retired");
  });
});
