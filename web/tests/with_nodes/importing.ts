import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect } from "vitest";
import { type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { closePages, slowMachineMs, startBrowser } from "../browser.ts";
import { newPerson, type PersonOptions } from "./people.ts";

/** Gives the enclosing suite a chain and a browser, and returns the means to import with the page or the command. */
export function importFixture(...upOptions: string[]) {
  let market: Rehearsal;
  let browser: Browser;
  const errors: string[] = [];

  beforeAll(async () => {
    market = rehearse("--clock", "scripted", "--time", "2026-06-01T09:00:00+08:00", ...upOptions);
    browser = await startBrowser();
  }, slowMachineMs);
  afterEach(() => closePages(browser), slowMachineMs);
  afterAll(async () => {
    await browser?.close();
    market?.end();
    expect(errors).toEqual([]);
  }, slowMachineMs);

  const pathOf = (name: string) => join(market.directory, name);
  const run = (member: string, line: string) => market.run(...line.split(" "), "--home", `homes/${member}`);
  const upToDate = (member: string, line: string) =>
    JSON.parse(run(member, `import ${line} --check --json`)).counts.done;
  function write(name: string, ...lines: string[]): string {
    writeFileSync(pathOf(name), lines.join("\r\n"));
    return name;
  }

  async function importer(member: string, kind: string, options?: PersonOptions) {
    const person = await newPerson(browser, market, member, (error) => errors.push(error), options);
    const { page, press } = person;
    await person.go(`#/import/${kind}`);
    const choose = (name: string) => page.getByLabel(/^(Choose file|选择文件)$/).setInputFiles(pathOf(name));
    return {
      ...person,
      choose,
      sees: (text: string) => page.getByText(text).first().waitFor(),
      shows: (label: string, rows: string) =>
        page.locator(".key-figures > div", { hasText: new RegExp(`^${label}${rows}\\s*$`) }).waitFor(),
      async check(name: string) {
        await choose(name);
        await press(/^(Check rows|检查数据)$/);
      },
      async sign(stage: string) {
        await page
          .locator(".columns", { has: page.getByRole("heading", { name: stage }) })
          .locator(".confirmation .primary")
          .press("Enter"); // a click could miss while the summaries load
      },
      async download(button: string | RegExp) {
        const [file] = await Promise.all([page.waitForEvent("download"), press(button)]);
        await file.saveAs(pathOf(file.suggestedFilename()));
        return file.suggestedFilename();
      },
    };
  }

  return {
    market: () => market,
    pathOf,
    run,
    upToDate,
    write,
    importer,
    oid: (member: string) => market.oid(member),
    url: () => market.url,
    chainId: () => market.chainId,
  };
}
