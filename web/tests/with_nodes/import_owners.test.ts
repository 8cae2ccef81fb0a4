// A clerk imports a seller's products. Each party has only its own keys, and starts from its To do list.
import { readFileSync } from "node:fs";
import type { Page } from "playwright-core";
import { describe, expect, onTestFinished, test } from "vitest";
import { program } from "../../../sdk/js/tests/client/rehearsal.ts";
import { chromiumPath, slowMachineMs, waitMs } from "../browser.ts";
import { importFixture } from "./importing.ts";
import { startMailServer } from "./mail.ts";
import { startPortal } from "./portal.ts";
import { confirm, signFromInbox } from "./signing.ts";
import { attach, openPage, review } from "./tasks.ts";

describe.skipIf(!program || !chromiumPath)(
  "a seller's rows (needs CIRCULA_BIN)",
  { timeout: slowMachineMs },
  () => {
    const { market, pathOf, run, upToDate, write, importer, oid } = importFixture();
    const table = () =>
      write(
        "sellers.csv",
        "Title,Description,Price,Grade,Personal information,Owner,Exchange",
        `Tides,Tides by port,120.00,1,none,${oid("provider")},${oid("exchange-a")}`,
        `Winds,Winds by port,80.00,1,none,${oid("vendor-b")},${oid("exchange-a")}`,
      );
    const banner = (page: Page, member: string) =>
      page.locator(".banner", { has: page.locator(`a[href*='${oid(member)}']`) });
    async function follow(page: Page, task: string): Promise<void> {
      await openPage(page, "#/tasks");
      await page.locator("tbody").getByRole("link", { name: task }).click();
    }

    test("without a portal, the clerk learns that nobody is told, and gets each owner's own rows", async () => {
      const { page, check } = await importer("exchange-a", "products");
      await check(table());
      await banner(page, "provider").getByText("it has not been told").waitFor();
      const [file] = await Promise.all([
        page.waitForEvent("download"),
        banner(page, "provider").getByRole("button", { name: "Download rows" }).click(),
      ]);
      await file.saveAs(pathOf("own.jsonl"));
      expect(readFileSync(pathOf("own.jsonl"), "utf8").match(/Tides by|Winds by/g)).toEqual(["Tides by"]);
    });

    test("the owner gets a task and a notice at each of its turns, up to the listing", async () => {
      run("exchange-a", "decide parameter compliance-required on -o switch.json");
      run("exchange-a", "sign switch.json --submit -y");
      run("regulator", `submit attest credential @assessor --for compliance --document ${table()} -y`);
      run("exchange-a", "clock advance --by 14d");
      run("exchange-a", "key new portal --usage system");
      run("exchange-a", "submit key add portal -y");
      const mail = await startMailServer(market().directory);
      onTestFinished(mail.stop);
      const portal = await startPortal(market(), { mail: mail.settings });
      onTestFinished(portal.stop);
      const owner = await importer("provider", "products");
      const address = "sales@provider.example";
      await openPage(owner.page, "#/settings/notices");
      await owner.press("Add Email");
      await owner.page.getByLabel("Email address").fill(address);
      await owner.press("Save");
      await mail.link(address, /^#\/settings/);

      const clerk = await importer("exchange-a", "products");
      await clerk.check(table());
      await clerk.sees("needs a compliance assessment");
      await banner(clerk.page, "provider").getByRole("button", { name: "Send to the owner" }).click();
      await banner(clerk.page, "provider").getByText("has its rows and a task").waitFor();
      await banner(clerk.page, "vendor-b").getByRole("button", { name: "Send to the owner" }).waitFor();
      await openPage(clerk.page, "#/tasks?view=waiting");
      const wait = clerk.page.locator("tr", { hasText: "Import the products" });
      await wait.locator(`a[href*='${oid("provider")}']`).waitFor();

      await mail.link(address, /^#\/tasks/);
      await follow(owner.page, "Import the products");
      await owner.press("Check rows");
      await owner.sees("needs a compliance assessment");
      await owner.shows("Ready to sign", "1");
      await owner.sign("Apply for registration");
      await owner.sees("You get a task and a notice");
      run("registrar", "import products sellers.csv -y");

      const product = (await mail.link(address, /^#\/sell\/pd-/)).split("/").at(-1);
      await owner.press("Check again");
      await owner.sign("Register revenue agreements");
      await owner.page
        .getByRole("table", { name: "Problems" })
        .getByText(/"Tides".*compliance assessment/)
        .waitFor();
      await follow(owner.page, "Complete the compliance assessment");
      await owner.sees("A compliance assessment is required");
      await owner.page
        .locator(".banner")
        .getByRole("link", { name: /^Request/ })
        .click();
      await owner.press("Send");
      await owner.page.getByText("No messages yet").waitFor({ state: "detached" });
      const assessor = await importer("assessor", "products");
      await follow(assessor.page, "Assess the data");
      await assessor.page.locator("main").getByRole("link", { name: "Compliance", exact: true }).click();
      await attach(assessor.page, "report.txt");
      await review(assessor.page);
      await confirm(assessor.page);
      await signFromInbox(owner.page);

      await expect
        .poll(() => mail.mails.map(({ text }) => text).join(), { timeout: waitMs })
        .toContain("list the product");
      await follow(owner.page, "List the product");
      expect(owner.page.url()).toContain(product);
      await owner.page.getByRole("link", { name: "Continue the import" }).click();
      await owner.press("Check rows");

      await owner.sign("List products");
      await owner.sees("You get a task and a notice");
      const [tasks] = await Promise.all([
        owner.page.waitForResponse(`${portal.url}/v1/tasks`),
        openPage(owner.page, "#/tasks"),
      ]);
      expect((await tasks.json()).subjects).toEqual([]);
      await signFromInbox(clerk.page);
      expect(upToDate("provider", "products own.jsonl")).toBe(1);
    });
  },
);
