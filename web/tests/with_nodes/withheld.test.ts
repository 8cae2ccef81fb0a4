// The pages of a deal whose product has a withheld title.

import { appendFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { program, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { chromiumPath, slowMachineMs, startBrowser } from "../browser.ts";
import { newPerson, type PersonOptions, signInLink } from "./people.ts";
import { submitOrder } from "./shopping.ts";

test.skipIf(!program || !chromiumPath)(
  "pages mark a withheld text, and its product can still be ordered (needs chromium and CIRCULA_BIN)",
  { timeout: slowMachineMs },
  async () => {
    const market = rehearse();
    onTestFinished(() => market.end());
    const browser = await startBrowser();
    onTestFinished(() => browser.close());
    const run = (command: string) => JSON.parse(market.run(...command.split(" "), "-y", "--json", "--quiet"));
    writeFileSync(join(market.directory, "data.txt"), "data");
    const { asset, product, listing } = run(
      "sell data.txt --title Zqxjv --price 10.00 --purposes research --exchange @exchange-a --with registrar,exchange-a",
    );
    run(
      "submit funds-in @buyer --exchange @exchange-a --amount 50.00 --reference T-1 --value-date 2020-01-01 --ctx bank",
    );
    const { contract } = run(`buy ${listing} --ctx buyer --with provider,exchange-a`);
    const { record } = run(`history ${asset}`).rows[0];
    run(`node withhold ${asset} description.title --reference 7 --config 1/node.toml`);
    appendFileSync(join(market.directory, "1/node.toml"), '\n[http]\nfiling_number = "沪网信备1号"\n');
    run("down --dir .");
    run("up --dir .");

    const complaints: string[] = [];
    const open = (member: string, options?: PersonOptions) =>
      newPerson(browser, market, member, (fault) => complaints.push(fault), { locale: "zh-CN", ...options });
    const read = (member: string) => open(member, { link: signInLink(market, member) });
    const [seller, buyer, regulator] = [await read("provider"), await read("buyer"), await read("regulator")];
    for (const [{ page, go }, address] of [
      [seller, `title/${asset}`],
      [seller, `title/${product}`],
      [seller, `record/${record}`],
      [buyer, `deal/${contract}`],
      [buyer, `listing/${listing}`],
    ] as const) {
      await go(`#/${address}`);
      await page.reload({ waitUntil: "networkidle" });
      await page.locator("main").getByText("已屏蔽").first().waitFor();
      expect(await page.content(), address).not.toContain("Zqxjv");
      expect(await page.locator(".problem, .proof-differs").allInnerTexts(), address).toEqual([]);
    }
    await buyer.page.locator("footer", { hasText: "沪网信备1号" }).waitFor();

    const { page, go } = await open("buyer");
    await go(`#/listing/${listing}`);
    await page.getByRole("link", { name: "订购", exact: true }).click();
    await submitOrder(page);
    await regulator.go(`#/title/${asset}`);
    await regulator.page.getByRole("heading", { level: 1, name: "Zqxjv" }).waitFor();
    expect(complaints).toEqual([]);
  },
);
