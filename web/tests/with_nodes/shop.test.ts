// A seller publishes a sample and terms, and a visitor reads them. Each test continues from the previous one.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { program } from "../../../sdk/js/tests/client/rehearsal.ts";
import { type Market, openMarket } from "../../../sdk/js/tests/connector/provider.ts";
import { to } from "../../src/address.ts";
import { barriers, chromiumPath, slowMachineMs, startBrowser, waitMs } from "../browser.ts";
import { newPerson } from "./people.ts";
import { startPortal, type TestPortal } from "./portal.ts";
import { confirm } from "./signing.ts";
import { openPage, review } from "./tasks.ts";

const { CIRCULA_SCREENSHOTS: screenshots } = process.env;

const rows = Array.from(
  { length: 8 },
  (_, at) => `<b>路段${at + 1}</b>,1390000000${at},2026-01-05 08:00,4${at}`,
);
const table = ["车速明细", "路段,联系电话,采集时间,车速", ...rows].join("\r\n");
const terms = "第一条 仅限内部使用。\n第二条 不得转售。";
const file = (name: string, text: string) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) });

async function inspect(page: Page, name: string): Promise<void> {
  for (const width of [1440, 390]) {
    await page.setViewportSize({ width, height: 900 });
    await expect
      .poll(() => page.evaluate(() => document.documentElement.scrollWidth), { timeout: waitMs })
      .toBe(width);
    if (screenshots)
      await page.screenshot({ path: join(screenshots, `${name}.${width}.png`), fullPage: true });
  }
  expect(await barriers(page)).toEqual([]);
}

describe.skipIf(!program || !chromiumPath)(
  "the shop (needs chromium and CIRCULA_BIN)",
  { timeout: slowMachineMs },
  () => {
    let market: Market;
    let portal: TestPortal;
    let browser: Browser;
    let seller: Page;
    let visitor: Page;
    let product: string;
    let listing: string;
    const complaints: string[] = [];

    beforeAll(async () => {
      market = openMarket();
      market.write("terms.txt", terms);
      const asset = market.certify(market.submit("provider", "asset --title Roads --content policy.txt"));
      product = market.certify(
        market.submit(
          "provider",
          `product --title 道路车速 --kind dataset --unit month --input ${asset} --process policy.txt`,
        ),
      );
      portal = await startPortal(market);
      browser = await startBrowser();
      const complain = (fault: string) => complaints.push(fault);
      seller = (await newPerson(browser, market, "provider", complain, { locale: "zh-CN" })).page;
      visitor = (await newPerson(browser, market, "buyer", complain, { link: market.url, locale: "zh-CN" }))
        .page;
    }, slowMachineMs);
    afterAll(async () => {
      await browser?.close();
      await portal?.stop();
      market?.end();
      expect(complaints).toEqual([]);
    }, slowMachineMs);

    test("only the chosen rows and fields of the seller's table are uploaded", async () => {
      await openPage(seller, to("new", "product version", { "version.product": product }));
      const choose = (name: string, text: string) =>
        seller.getByLabel("样例数据", { exact: true }).first().setInputFiles(file(name, text));
      await choose("schema.pdf", "%PDF");
      await seller.getByText("将整份上传").waitFor();
      await choose("speed.csv", "");
      await seller.getByText("无法从此文件生成样例").waitFor();
      await choose("speed.csv", table);
      await seller.getByText("下表内容将对所有人公开").waitFor();
      expect(await seller.getByLabel("类型: 车速").inputValue()).toBe("integer");
      await seller.getByLabel("类型: 车速").selectOption("number");
      await seller.getByLabel("说明: 车速").fill("公里/小时");
      await seller.getByRole("checkbox", { name: "联系电话" }).uncheck();
      await inspect(seller, "sample-form");
      await review(seller);
      await seller.locator(".draft").getByRole("button", { name: /^返回/ }).click();
      await seller.getByLabel("公开行数").selectOption("3");
      await review(seller);
      await confirm(seller);

      const files = join(market.directory, "homes/exchange-a/portal/files");
      const stored = readdirSync(files).filter((name) => /^[0-9a-f]{64}$/.test(name));
      const fields = [
        { name: "路段", type: "string" },
        { name: "采集时间", type: "datetime" },
        { name: "车速", type: "number", description: "公里/小时" },
      ];
      const data = [
        ["路段", "采集时间", "车速"],
        ...rows.slice(0, 3).map((row) => row.split(",").toSpliced(1, 1)),
      ];
      expect(stored.map((name) => JSON.parse(readFileSync(join(files, name), "utf8")))).toEqual([
        { schema: { fields }, data },
      ]);
    });

    test("a visitor sees the rows, the fields and the terms", async () => {
      const offer = "--price 12000.00 --offer terms.txt";
      listing = market.submit(
        "provider exchange-a",
        `listing list ${product} --exchange @exchange-a --agreement ${market.agree(product)} ${offer}`,
      );
      await openPage(seller, to("listing", listing));
      await seller.getByRole("button", { name: "补传" }).click();
      await seller.getByLabel("选择文件").setInputFiles(file("terms.txt", terms));
      await seller.locator(".document-text").waitFor();

      await openPage(visitor, to("listing", listing));
      await visitor.getByRole("row", { name: "<b>路段3</b> 2026-01-05 08:00 42" }).waitFor();
      await visitor.getByText("字段说明（3）").click();
      await visitor.getByText("数值 · 公里/小时").waitFor();
      expect(await visitor.locator(".document-text").innerText()).toBe(terms);
      await visitor.getByText("1.2万元").waitFor();
      await inspect(visitor, "product");
    });

    test("a file that does not match its digest is not displayed", async () => {
      const headers = { "Access-Control-Allow-Origin": "*" };
      await visitor.route(`${portal.url}/v1/documents/*`, (route) =>
        route.fulfill({ body: "伪造的条款", headers }),
      );
      await openPage(visitor, to("listing", listing));
      await visitor.getByText("与摘要不一致").nth(1).waitFor();
      expect(await visitor.getByText("伪造的条款").count()).toBe(0);
    });
  },
);
