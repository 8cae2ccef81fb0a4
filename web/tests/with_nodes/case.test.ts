import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { verify } from "circula";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { bundlesIn } from "../../../sdk/js/src/proof/bundle_file.ts";
import { readDetails } from "../../../sdk/js/src/verify/details.ts";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { subject, task } from "../answers.ts";
import { barriers, chromiumPath, closePages, slowMachineMs, startBrowser } from "../browser.ts";
import { expectRows } from "../rows.ts";
import { newPerson, signInLink } from "./people.ts";

describe.skipIf(!program || !chromiumPath)(
  "a case (needs chromium and CIRCULA_BIN)",
  { timeout: slowMachineMs },
  () => {
    let market: Rehearsal;
    let browser: Browser;
    let refused: string;
    const complaints: string[] = [];

    /** Replaces the given fields in the responses to each route. */
    async function open(address: string, changes: Record<string, object> = {}): Promise<Page> {
      const { page } = await newPerson(browser, market, "regulator", (text) => complaints.push(text), {
        link: `${signInLink(market, "regulator").split("?")[0]}?next=${encodeURIComponent(address)}`,
        async prepare(context) {
          for (const [path, change] of Object.entries(changes))
            await context.route(
              ({ pathname }) => pathname === path,
              async (route) => {
                const response = await route.fetch();
                await route.fulfill({ response, json: { ...(await response.json()), ...change } });
              },
            );
        },
      });
      return page;
    }

    beforeAll(async () => {
      market = rehearse();
      browser = await startBrowser();
      const submit = (member: string, prefix: string, words: string) => {
        const output = market.run("submit", ...words.split(" "), "-y", "--home", `homes/${member}`);
        return new RegExp(`${prefix}-[0-9a-z]{26}`).exec(output)?.[0] ?? "";
      };
      for (const name of ["roads", "lanes", "ruling"]) writeFileSync(join(market.directory, name), name);
      refused = submit("provider", "as", "asset --title Roads --content roads");
      submit("merchant", "as", "asset --title Roads --content lanes");
      submit("registrar", "as", `certify notice ${refused}`);
      const objection = submit("vendor-b", "ob", `objection open ${refused} --ground ownership --note ours`);
      submit("registrar", "ob", `objection resolve ${objection} --uphold --reason proven --document ruling`);
    }, slowMachineMs);
    afterEach(() => closePages(browser));
    afterAll(async () => {
      await browser?.close();
      market?.end();
      expect(complaints).toEqual([]);
    });

    test("prints its timeline, and is saved as one file that is checked without a node", async () => {
      const page = await open(`#/case/${refused}`);
      await page.getByRole("row", { name: /vendor-b.*ownership.*upheld/i }).waitFor();
      await page.getByRole("cell", { name: /None. Applicant: \S/ }).waitFor();
      expect(await barriers(page)).toEqual([]);
      const timeline = page.getByRole("table", { name: "Timeline" });
      expect(await timeline.count()).toBe(0);
      await page.emulateMedia({ media: "print" });
      await timeline.waitFor();
      await page.emulateMedia({ media: "screen" });

      const saving = page.waitForEvent("download");
      await page.getByRole("button", { name: "Download case file" }).click();
      const file = readFileSync(await (await saving).path(), "utf8");
      const policy = readFileSync(join(market.directory, "policy.txt"), "utf8");
      expect(bundlesIn(file).every((one) => verify(one, policy).verified)).toBe(true);
      const subjects = [...readDetails(file, policy).subjects.keys()];
      expect(subjects).toContain(`org/${market.oid("vendor-b")}`);
      expect(subjects).toContainEqual(expect.stringMatching(/^objection\//));
    });

    test("asks which title is meant, and says what a regulator of a region may not read", async () => {
      const page = await open("#/case/Roads", { "/v1/whoami": { reads: "supervised" } });
      await page.getByRole("heading", { name: "Choose a title" }).waitFor();
      await page.getByRole("table").getByRole("link").first().click();
      await page.getByRole("heading", { name: "Titles to this data" }).waitFor();
      await page.getByText(/Contracts.*your region/).waitFor();
    });

    test("takes its deadlines from the node's tasks", async () => {
      // The date is in the ledger's future, so only the node's flag can make it overdue.
      const tasks = [task("decide_objection", ["2"], "2099-01-02T00:00", { overdue: true })];
      const subjects = [{ ...subject("objection/ob-1", { subject: "as-7k2m", objector: "1" }), tasks }];
      await expectRows(await open(`#/case/${refused}`, { "/v1/tasks": { subjects } }), "Deadlines", [
        /1 Jan 2099 Overdue$/,
      ]);
    });

    test("reports the contracts beyond its limit as omitted", async () => {
      const fields = {
        buyer: "1",
        seller: "2",
        signed_at_s: "1",
        milestones: [],
        total_minor: "1",
        currency: "CNY",
      };
      const subjects = Array.from({ length: 201 }, (_, n) => subject(`contract/ct-${n}`, fields));
      const page = await open(`#/case/${refused}`, { "/v1/related": { subjects } });
      await page.getByText("Items beyond the limit of 200").waitFor();
    });
  },
);
