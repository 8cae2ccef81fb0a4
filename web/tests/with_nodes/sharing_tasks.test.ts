// Two departments and their regulator complete every task of government sharing. Each test continues from the one
// before it.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { chromiumPath, slowMachineMs, startBrowser } from "../browser.ts";
import { newPerson } from "./people.ts";
import { attach, completeTask } from "./tasks.ts";

const field = (page: Page, label: string) => page.getByLabel(label, { exact: true });

describe.skipIf(!program || !chromiumPath)(
  "sharing tasks (needs chromium and CIRCULA_BIN)",
  { timeout: slowMachineMs },
  () => {
    let market: Rehearsal;
    let browser: Browser;
    let provider: Page;
    let entry: string;
    const errors: string[] = [];

    const run = (member: string, line: string) =>
      JSON.parse(market.run(...line.split(" "), "--json", "--home", `homes/${member}`));
    const submit = (member: string, line: string): string => run(member, `submit ${line} --yes`).id;
    const stateOf = (id: string) => run("regulator", `show ${id}`).fields;
    const signIn = async (member: string) =>
      (await newPerson(browser, market, member, (error) => errors.push(error))).page;

    beforeAll(async () => {
      market = rehearse("--clock", "scripted", "--time", "2026-06-01T09:00:00+08:00");
      writeFileSync(join(market.directory, "duty.txt"), "duty");
      for (const name of ["department", "tax-authority"])
        submit("regulator", `attest credential @${name} --for department --document duty.txt`);
      browser = await startBrowser();
      provider = await signIn("department");
    }, slowMachineMs);
    afterEach(() => expect(errors).toEqual([]));
    afterAll(async () => {
      await browser?.close();
      await market?.end();
    }, slowMachineMs);

    test("a returned entry is revised without losing its other fields", async () => {
      entry = submit(
        "department",
        "catalogue enter --code A --name M --data-items date,office --keywords family --attribute conditional --conditions Relief --modes api --grade 3 --personal personal",
      );
      const { proposed } = stateOf(entry);
      const regulator = await signIn("regulator");
      await completeTask(regulator, "review_entry", async (page) => {
        await field(page, "Return the revision").check();
        await field(page, "Reason").fill("Unclear name");
      });
      await completeTask(provider, "revise_entry", (page) => field(page, "Name").fill("Marriages"));
      await completeTask(regulator, "review_entry", (page) => field(page, "Approve the revision").check());
      expect(stateOf(entry).content).toEqual({ ...proposed, name: "Marriages" });
    });

    test("a request is completed, granted, corrected and reported", async () => {
      const receiver = await signIn("tax-authority");
      const request = submit(
        "tax-authority",
        `share request ${entry} --purposes research --basis duty.txt --scenario Checks --modes api --through 2026-12-31 --retention-days 30`,
      );
      await completeTask(provider, "answer_share", async (page) => {
        await field(page, "Ask for missing documents").check();
        await field(page, "Missing documents").fill("Security plan");
      });
      await completeTask(receiver, "complete_share", (page) => attach(page, "plan.pdf"));
      await completeTask(provider, "answer_share", (page) => field(page, "Grant the request").check());
      await completeTask(provider, "provide_share");
      submit("tax-authority", `share correct ${request} --reason Gaps`);
      await completeTask(provider, "correct_share", (page) => field(page, "Response").fill("Filled"));
      submit("tax-authority", `share end ${request} --reason Finished`);
      for (const action of ["report_use", "erase_after_share"])
        await completeTask(receiver, action, (page) => attach(page, "report.pdf"));
      expect(run("regulator", "overdue --all").duties).toMatchObject(Array(5).fill({ status: "done" }));
    });
  },
);
