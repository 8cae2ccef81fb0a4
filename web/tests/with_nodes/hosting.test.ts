// A seller without a server, its hosting exchange and a subscriber. Each test continues from the one before it.
// CIRCULA_UPLOAD_MIB sets the size of the large file, and prints the memory that its upload takes.
import { execFileSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, truncateSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { askText, openSession } from "circula";
import type { Browser, Page, Route } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { program } from "../../../sdk/js/tests/client/rehearsal.ts";
import {
  type Connector,
  type Market,
  openMarket,
  startConnector,
} from "../../../sdk/js/tests/connector/provider.ts";
import { barriers, chromiumPath, slowMachineMs, startBrowser, waitMs } from "../browser.ts";
import { idleLimit } from "../idle.ts";
import { downloadAfter } from "./download.ts";
import { browserProcesses, watchMemory } from "./memory.ts";
import { newPerson, type PersonOptions, reloadApp } from "./people.ts";
import { startPortal, type TestPortal } from "./portal.ts";
import { continueSelling, fillOffer, reviewAndSign, textFile } from "./selling.ts";
import { confirm, signFromInbox } from "./signing.ts";
import { openPage } from "./tasks.ts";

const { CIRCULA_UPLOAD_MIB: measuredMiB, CIRCULA_SCREENSHOTS: screenshots } = process.env;
const largeBytes = Number(measuredMiB ?? 13) * 2 ** 20;
const partBytes = 4 * 2 ** 20;
const oddName = "2026/客流 #1 100%.csv";

// Hashing changes only figures, which do not count as activity.
if (measuredMiB) idleLimit.ms = waitMs;

const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
const shows = (page: Page, text: string | RegExp) => page.getByText(text).first().waitFor();

const download = (page: Page, button: string) => downloadAfter(page, () => press(page, button));

/** Runs `start`, and returns the first request for the part at this offset, unsent. */
async function stopAt(page: Page, offset: number, start: () => Promise<unknown>): Promise<Route> {
  const held: Route[] = [];
  const part = new RegExp(`&offset=${offset}$`);
  await page.route(part, (route) => (held.length > 0 ? route.continue() : held.push(route)));
  await start();
  return vi.waitFor(() => held[0] ?? expect.fail("no such part"), { timeout: waitMs });
}

async function drop(page: Page, path: string): Promise<void> {
  const zone = page.locator(".drop-zone");
  await zone.scrollIntoViewIfNeeded();
  const { x, y } = (await zone.boundingBox()) ?? expect.fail("no drop zone");
  const session = await page.context().newCDPSession(page);
  const data = { items: [], files: [path], dragOperationsMask: 1 };
  for (const type of ["dragEnter", "dragOver", "drop"] as const)
    await session.send("Input.dispatchDragEvent", { type, x: x + 10, y: y + 10, data });
}

async function inspect(page: Page, name: string): Promise<void> {
  await page.setViewportSize({ width: 390, height: 800 });
  expect(await barriers(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  if (screenshots) await page.screenshot({ path: join(screenshots, `hosting-${name}.png`), fullPage: true });
}

describe.skipIf(!program || !chromiumPath)("hosting (needs CIRCULA_BIN)", { timeout: slowMachineMs }, () => {
  let market: Market;
  let connector: Connector;
  let portal: TestPortal;
  let browser: Browser;
  let seller: Page;
  let buyer: Page;
  let folder: string;
  let asset: string;
  let product: string;
  let contract: string;
  const errors: string[] = [];

  const signIn = async (member: string, options?: PersonOptions) =>
    (await newPerson(browser, market, member, (error) => errors.push(error), options)).page;
  const call = (member: string, command: string) =>
    JSON.parse(market.cli(member, `${command} --yes --json --quiet`));
  const declaration = () => seller.getByLabel("数据不含个人信息");
  async function chooseFolder(): Promise<void> {
    const chooser = seller.getByLabel("上传文件夹");
    await chooser.or(declaration()).first().waitFor();
    if (await declaration().isVisible()) await declaration().check();
    await chooser.setInputFiles(folder);
  }

  function write(path: string, text: string): void {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }

  /** The connector learns of a revision or a delivery within seconds. */
  const showsAfterRefresh = (text: string) =>
    vi.waitFor(
      async () => {
        await press(buyer, "获取文件");
        await buyer.getByText(text).waitFor({ timeout: 3000 });
      },
      { timeout: waitMs },
    );

  beforeAll(async () => {
    market = openMarket();
    folder = join(market.directory, "trips");
    for (const path of [oddName, "large.bin", ".DS_Store"]) write(path, "north,12\n");
    write("empty.csv", "");
    truncateSync(join(folder, "large.bin"), largeBytes);
    connector = await startConnector(
      market,
      "exchange-a",
      "[hosting]\nenabled = true\nquota_mib = 4096\nfile_mib = 4096\n",
    );
    portal = await startPortal(market, { hosting: connector.url });
    browser = await startBrowser();
    seller = await signIn("provider", { locale: "zh-CN" });
    seller.on("dialog", (dialog) => dialog.accept());
  }, slowMachineMs);
  afterEach(() => expect(errors).toEqual([]));
  afterAll(async () => {
    await browser?.close();
    await connector?.stop();
    await portal?.stop();
    market?.end();
  }, slowMachineMs);

  test("the application refuses a bad name, and offers no hosting for personal data", async () => {
    await openPage(seller, "#/sell");
    await declaration().waitFor();
    expect(await seller.getByLabel("上传文件夹").count()).toBe(0);
    await declaration().check();
    await seller.getByLabel("上传文件", { exact: true }).setInputFiles(textFile("nul.csv", "north"));
    await shows(seller, "不允许使用此路径");
    await press(seller, "取消");
    await seller.getByLabel("个人信息", { exact: true }).first().selectOption("personal");
    await shows(seller, "不能托管");
    expect(await seller.getByLabel("上传文件夹").count()).toBe(0);
    await openPage(seller, "#/sell");
    const personal = seller.getByLabel("个人信息", { exact: true }).first();
    expect(await personal.inputValue(), "the form keeps its entries").toBe("personal");
    await personal.selectOption("none");
    await declaration().waitFor();
    await inspect(seller, "application");
  });

  test("the upload resumes after a reload and a killed connector", {
    timeout: 2 * slowMachineMs,
  }, async () => {
    const offsets: number[] = [];
    seller.on("response", (response) => {
      const [, offset] = new RegExp(`size=${largeBytes}&offset=(\\d+)`).exec(response.url()) ?? [];
      if (offset && response.ok()) offsets.push(Number(offset));
    });
    let processes = await browserProcesses(browser);
    const watchers = {
      browser: watchMemory(() => processes),
      connector: watchMemory(() => [connector.pid()]),
    };

    await stopAt(seller, partBytes, chooseFolder);
    await reloadApp(seller);
    processes = await browserProcesses(browser);
    const held = await stopAt(seller, 2 * partBytes, chooseFolder);
    expect(await seller.getByRole("button", { name: "下一步", exact: true }).isDisabled()).toBe(true);
    await connector.kill();
    await held.continue();
    await shows(seller, "恢复后将自动续传");
    // Removing a route can strand requests in flight, so this waits for the pause between attempts.
    await seller.unrouteAll({ behavior: "ignoreErrors" });
    await connector.start();
    await shows(seller, "数据已上传");

    const memory = Object.entries(watchers).map(([name, stop]) => ({ name, ...stop() }));
    expect(offsets).toEqual(
      Array.from({ length: Math.ceil(largeBytes / partBytes) }, (_, at) => at * partBytes),
    );
    await shows(seller, "已跳过：.DS_Store");
    for (const { name, idle, peak } of measuredMiB ? memory : []) {
      process.stdout.write(`${name}: ${idle} MB when idle, ${peak} MB at the peak\n`);
      expect.soft(peak - idle, name).toBeLessThan(200);
    }
  });

  test("the asset has the digest of the list, and the total size", async () => {
    await seller.getByLabel("数据名称").fill("客流");
    await seller.getByLabel("说明", { exact: true }).first().fill("各站客流");
    await seller.getByLabel("计价单位").selectOption("month");
    await seller.getByLabel("数据交易机构", { exact: true }).selectOption(market.oid("exchange-a"));
    await fillOffer(seller, "100");
    await reviewAndSign(seller);
    await seller.waitForURL(/#\/sell\/as-/);
    asset = seller.url().split("/").at(-1) ?? "";
    const list = `sha256sum '${oddName}' empty.csv large.bin | sha256sum`;
    const digest = execFileSync("sh", ["-c", list], { cwd: folder, encoding: "utf8" }).slice(0, 64);
    expect(call("provider", `show ${asset}`).fields.description).toMatchObject({
      content: { digest },
      size_bytes: String(largeBytes + 9),
    });
  });

  test("one confirmation signs the listing, the mandate and revision 1, and the exchange approves once", async () => {
    market.certify(asset);
    product = market.certify(await continueSelling(seller));
    await continueSelling(seller, "tasks", async () => {
      await shows(seller, "确认后将同时签署并发布");
      await seller.locator(".draft .confirmation").waitFor();
      expect(await seller.locator(".draft").textContent(), "the mandate's limit").toMatch(/\D1,000,000\.00/);
      await inspect(seller, "listing");
    });
    await shows(seller, "修订版 1：3 个文件");
    await shows(seller, "签署授权委托后即开始交付");

    const exchange = await signIn("exchange-a");
    onTestFinished(() => exchange.close());
    await signFromInbox(exchange);
    expect(market.cli("exchange-a", "tasks --json")).not.toContain("ap-");
  });

  test("a funded order is delivered, and the buyer downloads a file", async () => {
    call("bank", "submit funds-in @buyer --amount 300.00 --reference T-1 --value-date 2026-06-01");
    for (;;) {
      const { waiting_for, ...bought } = call("buyer", `buy ${product} --months 3`);
      contract = bought.contract;
      if (!waiting_for) break;
      for (const member of ["provider", "exchange-a"])
        if (waiting_for.actors.includes(market.oid(member))) call(member, waiting_for.command.join(" "));
    }
    buyer = await signIn("buyer", { locale: "zh-CN" });
    await openPage(buyer, `#/deal/${contract}`);
    for (const name of ["快照", "更新至2026年7月1日", "更新至2026年8月1日"])
      await buyer.getByRole("cell", { name, exact: true }).waitFor();
    await press(buyer, "获取文件");
    await buyer.getByText("已记入账本", { exact: true }).waitFor();
    expect(await download(buyer, `下载 ${oddName}`)).toEqual(["客流 #1 100%.csv", "north,12\n"]);

    const [tab] = await Promise.all([buyer.context().waitForEvent("page"), press(buyer, "打开文件夹")]);
    await tab.getByRole("link", { name: "large.bin" }).waitFor();
    await tab.close();
  });

  test("the buyer reports a connector that does not respond, and waits for its host", async () => {
    await buyer.route(`${connector.url}/**`, (route) => route.abort());
    await press(buyer, "获取文件");
    await press(buyer, "报告此问题");
    await shows(buyer, "已发送");
    await inspect(buyer, "report");
    await buyer.unroute(`${connector.url}/**`);
    await openPage(buyer, "#/tasks?view=waiting");
    await buyer.getByRole("row", { name: /检查连接器并答复买方.*exchange-a/ }).waitFor();
    await inspect(buyer, "waiting");
    await buyer.setViewportSize({ width: 1280, height: 800 });
    await buyer.getByRole("link", { name: "检查连接器并答复买方" }).click();
    await press(buyer, "获取文件");
  });

  test("unchanged data creates no revision, and changed data revision 2", async () => {
    await openPage(seller, `#/sell/${product}`);
    await chooseFolder();
    await press(seller, "发布修订版");
    await shows(seller, "数据与修订版 1 相同");
    write(oddName, "south,34\n");
    await chooseFolder();
    await press(seller, "发布修订版");
    await shows(seller, "修订版 2：3 个文件");
    await inspect(seller, "revisions");

    await showsAfterRefresh("修订版 2 的文件");
    await shows(buyer, "卖方已签署，尚未记入账本");
    expect((await download(buyer, `下载 ${oddName}`))[1]).toBe("south,34\n");
    await buyer.getByText("用 rclone 保持同步").click();
    await inspect(buyer, "folder");
    await buyer.getByLabel("修订版", { exact: true }).selectOption("1");
    await buyer.getByText("已记入账本", { exact: true }).waitFor();
    expect((await download(buyer, `下载 ${oddName}`))[1]).toBe("north,12\n");
  });

  test("a shrink needs a confirmation, and a folder of one file downloads with one click", async () => {
    market.write("only.csv", "north,1\n");
    await drop(seller, join(market.directory, "only.csv"));
    await press(seller, "发布修订版");
    await press(seller, "仍然发布");
    await shows(seller, "修订版 3 已发布");
    await showsAfterRefresh("修订版 3 的文件");
    await openPage(buyer, `#/deal/${contract}`);
    expect(await download(buyer, "获取文件")).toEqual(["only.csv", "north,1\n"]);
  });

  test("the rclone example of a new API key copies the newest revision", async () => {
    await press(buyer, "创建 API 密钥");
    const example = await buyer.locator("pre", { hasText: "Bearer eyJ" }).innerText();
    execFileSync("sh", ["-c", `${example} --config ""`], { cwd: market.directory });
    expect(readFileSync(join(market.directory, contract.slice(0, 9), "only.csv"), "utf8")).toBe("north,1\n");
  });

  test("the seller withdraws a file and deletes an unused upload, and the buyer is told", async () => {
    await seller.getByText("撤回错误数据").click();
    await seller.getByLabel("错误文件的路径").fill("large.bin");
    await seller.getByLabel("错误文件的路径").press("Enter");
    await shows(seller, "撤回以下修订版：1, 2？");
    await inspect(seller, "withdrawal");
    await press(seller, "撤回修订版");
    await shows(seller, "已撤回的修订版：1, 2");
    await showsAfterRefresh("提供方已撤回以下修订版：1, 2");

    market.write("wrong.csv", "salaries\n");
    await drop(seller, join(market.directory, "wrong.csv"));
    await shows(seller, "发布后买方才能收到此数据");
    await reloadApp(seller);
    await press(seller, "删除未使用的上传文件");
    await press(seller, "立即删除");
    await seller.getByText("未被任何修订版使用的上传文件").waitFor({ state: "detached" });
    const uploads = join(
      market.directory,
      "homes/exchange-a/connector/folders",
      market.oid("provider"),
      "uploads",
    );
    expect(readdirSync(uploads)).toEqual([]);
  });

  test("a product whose files are missing is not offered, and its seller is asked for them", async () => {
    const { revisions } = call(
      "provider",
      `connector withdraw --revision 3 --for ${product} --to ${connector.url}`,
    );
    expect(revisions).toEqual([3]);
    await vi.waitFor(
      async () => expect(await (await fetch(`${connector.url}/v1/missing`)).text()).toContain('"listing"'),
      { timeout: waitMs, interval: 500 },
    );
    await openPage(buyer, "#/catalogue");
    await buyer.getByRole("link", { name: /客流/ }).first().waitFor();
    await shows(buyer, "暂不可购买");
    await buyer.getByRole("link", { name: /客流/ }).first().click();
    await shows(buyer, "卖方将文件上传至数据交易机构之前");
    await openPage(seller, "#/tasks");
    await seller.getByRole("link", { name: "重新上传产品文件，或将其下架" }).waitFor();
    await inspect(seller, "task");

    await seller.getByRole("link", { name: "重新上传产品文件，或将其下架" }).click();
    market.write("only.csv", "north,3\n");
    await drop(seller, join(market.directory, "only.csv"));
    await press(seller, "发布修订版");
    await shows(seller, "修订版 4 已发布");
    await openPage(buyer, "#/catalogue");
    await shows(buyer, "100.00");
    await openPage(buyer, `#/deal/${contract}`);
  });

  test("the product's page asks for a new mandate after a revocation", async () => {
    const session = await openSession(
      { url: market.url },
      (await market.signer("provider")).seed,
      market.chainId,
    );
    const related = await askText(session, `/v1/related?kind=mandate&to=org/${market.oid("provider")}`);
    call("provider", `submit delegate revoke ${/md-\w{26}/.exec(related)}`);
    await openPage(seller, `#/sell/${product}`);
    await press(seller, "授权交付");
    await confirm(seller);
    await shows(seller, "签署授权委托后即开始交付");
  });

  test("after a new product version, the seller must choose whom a revision reaches", async () => {
    call(
      "provider",
      `submit product version ${product} --title Trips --kind dataset --input ${asset} --process only.csv`,
    );
    market.write("only.csv", "north,2\n");
    await drop(seller, join(market.directory, "only.csv"));
    await press(seller, "发布修订版");
    await shows(seller, "版本 2 无法送达全部已付款的买方");
    await inspect(seller, "versions");
    await press(seller, "发布到版本 1");
    await showsAfterRefresh("修订版 5 的文件");
  });
});
