// A seller without a server lists a file, and customers buy it with nobody else's help. Each counts its clicks.

import { join } from "node:path";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { slowMachineMs } from "../../browser.ts";
import { jargonIn } from "../demo/jargon.ts";
import { downloadAfter } from "../download.ts";
import { type Effort, measureEffort, measureFromNow } from "../effort.ts";
import { submitKeys } from "../people.ts";
import { textFile } from "../selling.ts";
import { signFromInbox } from "../signing.ts";
import { openDocument } from "../talking.ts";
import { attach, openPage, openTask, review } from "../tasks.ts";
import { act, mailed, site } from "./deployment.ts";
import { inspect, startApp, startDevice, useDevices } from "./devices.ts";
import {
  apply,
  type Customer,
  enterPassword,
  field,
  follow,
  joinAsBuyer,
  newCustomer,
  press,
  shows,
  sign,
  signedIn,
  visit,
} from "./steps.ts";

const product = "泊位利用率";
const data = `泊位,利用率\n${Array.from({ length: 60 }, (_, at) => `B${at},${at + 20}\n`).join("")}`;

/** Prints the effort. Choosing a file and signing are clicks too. */
function clicksIn(job: string, { clicks, files, signatures, fields }: Effort): number {
  process.stdout.write(`${job}: ${clicks + files + signatures} clicks, ${fields} fields\n`);
  return clicks + files + signatures;
}

const exchangeTasks = async () => JSON.stringify(await act("command", "exchange", "tasks"));
const expectNoJargon = async (page: Page) =>
  expect(jargonIn(await page.locator("main").innerText(), false)).toEqual([]);
const idIn = (page: Page) => page.url().split("/").at(-1) ?? "";

export default function tests(): void {
  let vendor: Customer;
  let customer: Customer;
  let seller: Page;
  let buyer: Page;
  const contracts: string[] = [];
  useDevices();
  beforeAll(() => act("host"), slowMachineMs);
  afterAll(() => act("unhost").then(() => act("restart", "ed25519")), slowMachineMs);

  async function payAndDownload(password?: string): Promise<void> {
    expect((await downloadAfter(buyer, () => sign(buyer, password)))[1]).toBe(data);
    contracts.push(idIn(buyer));
  }

  test("a seller lists a file for automatic delivery with at most 15 clicks and 8 fields", async () => {
    vendor = await newCustomer();
    seller = await startDevice("seller");
    await apply(seller, vendor, /出售自有数据/);
    await act("approve", vendor.oid);
    await enterPassword(seller, vendor.password);
    await seller.waitForURL(/bank-account/);
    await openPage(seller, "#/");
    const effort = await measureFromNow(seller);
    await seller.locator("main a[href='#/sell']").first().click();
    await seller.getByLabel("数据不含个人信息").check();
    await field(seller, "上传文件").setInputFiles(textFile(`${product}.csv`, data));
    await shows(seller, "数据已上传");
    await field(seller, "说明").first().fill("各泊位的日利用率");
    await inspect(seller, "sell-data");
    await press(seller, "下一步");
    await seller.getByRole("cell", { name: "B4", exact: true }).waitFor();
    await inspect(seller, "sell-product");
    await press(seller, "下一步");
    await field(seller, "单价 / 份").fill("100");
    await field(seller, "份额").waitFor();
    await inspect(seller, "sell-price");
    await press(seller, "核对");
    for (const prefix of ["as", "pd"]) {
      await sign(seller);
      await seller.waitForURL(new RegExp(`#/sell/${prefix}-`));
      const id = idIn(seller);
      await act("issue", id, vendor.oid);
      // The open page continues by itself. After days, a link on the home page does.
      await openPage(seller, "#/");
      await seller.locator(`main tbody a[href='#/sell/${id}']`).click();
    }
    await sign(seller);
    await shows(seller, "修订版 1：");
    expect(clicksIn("seller", effort)).toBeLessThanOrEqual(15);
    expect(effort.fields).toBeLessThanOrEqual(8);

    const exchange = await startApp("exchange");
    await submitKeys(
      exchange,
      ["cdo", "officer"].map((key) => join(site.directory, `homes/exchange/keys/${key}.pem`)),
    );
    await signedIn(exchange);
    await signFromInbox(exchange);
    await exchange.context().close();
  });

  test("a stranger gets from the front page to its download with at most 12 clicks and 2 waits", async () => {
    customer = await newCustomer();
    buyer = await startDevice("buyer");
    const effort = await measureEffort(buyer.context());
    await joinAsBuyer(buyer, customer);
    await follow(buyer, "提交第一笔订单");
    await follow(buyer, product);
    await shows(buyer, "下载并保存副本");
    await buyer.getByRole("cell", { name: "B4", exact: true }).waitFor();
    await buyer.locator(".facts > div", { hasText: /^最近更新\d{4}年/ }).waitFor();
    await inspect(buyer, "product");
    await follow(buyer, /^购买$/);
    await field(buyer, "用途").selectOption("research");
    const purposes = await field(buyer, "用途").locator("option").allInnerTexts();
    expect(purposes.filter((name) => /模型训练|公益事业/.test(name))).toEqual(["公益事业"]);
    await shows(buyer, "6222 0000 1111");
    await inspect(buyer, "shortfall");
    await act("deposit", customer.oid, "300.00");
    await payAndDownload();
    expect(clicksIn("new buyer", effort)).toBeLessThanOrEqual(12);
  });

  test("a funded member buys with at most 4 clicks and its password", async () => {
    buyer = await startDevice("buyer");
    const effort = await measureEffort(buyer.context());
    await visit(buyer, "#/");
    await follow(buyer, "浏览产品目录");
    await follow(buyer, product);
    await follow(buyer, /^购买$/);
    await field(buyer, "用途").selectOption("research");
    await payAndDownload(customer.password);
    expect(clicksIn("funded member", effort)).toBeLessThanOrEqual(4);
  });

  test("the home page follows a transfer until it arrives", async () => {
    const buy = async () => {
      await openPage(buyer, "#/catalogue");
      await follow(buyer, product);
      await follow(buyer, /^购买$/);
      await field(buyer, "用途").selectOption("research");
    };
    await buy();
    await payAndDownload();
    await buy();
    await shows(buyer, "6222 0000 1111");
    await openPage(buyer, "#/");
    await shows(buyer, "还差 100.00元");
    await act("deposit", customer.oid, "100.00");
    await shows(buyer, "您的转账已到账");
    await follow(buyer, "继续购买");
    await field(buyer, "用途").waitFor();
  });

  test("the seller settles three sales with the stored details, and the buyer downloads its invoices", async () => {
    await openPage(buyer, "#/settings/invoices");
    expect(await field(buyer, "纳税人识别号").inputValue()).toBe(customer.oid);
    await field(buyer, "发票类型").selectOption("special");
    await field(buyer, "开户行").fill("港城银行 <支行>");
    await press(buyer, "保存");
    await enterPassword(buyer, customer.password);
    await shows(buyer, "开票信息已保存");
    await inspect(buyer, "invoice-details");
    for (const _ of contracts) {
      await openTask(buyer, "accept");
      await buyer.getByRole("button", { name: "销售条款.txt" }).waitFor();
      await inspect(buyer, "acceptance");
      await review(buyer);
      await shows(buyer, "验收通过，其预留款项");
      await expectNoJargon(buyer);
      await sign(buyer);
    }
    await mailed(vendor.mail, /上传发票并结算/);
    expect(await exchangeTasks()).not.toMatch(new RegExp(contracts.join("|")));
    for (const contract of contracts) {
      await openPage(seller, `#/tasks/${contract}/settle/1`);
      for (const text of ["增值税专用发票", "港城银行 <支行>", customer.oid]) await shows(seller, text);
      await inspect(seller, "invoice-task");
      await attach(seller, `${contract}.pdf`);
      await review(seller);
      await shows(seller, "按收益分配协议结算");
      await expectNoJargon(seller);
      await sign(seller);
    }
    for (const contract of contracts) {
      await mailed(customer.mail, new RegExp(`#/deal/${contract}`));
      await openPage(buyer, "#/purchases");
      const card = buyer.locator("article", { has: buyer.locator(`a[href='#/deal/${contract}']`) });
      await card.getByRole("button", { name: "发票（1）" }).click();
      const invoice = `${contract}.pdf`;
      expect(await downloadAfter(buyer, () => press(buyer, invoice))).toEqual([invoice, invoice]);
    }
    await openPage(seller, "#/income");
    await shows(seller, "300.00");
    const [, table] = await downloadAfter(seller, () =>
      seller.getByRole("button", { name: /^中文表格/ }).click(),
    );
    expect(table).toMatch(/^\ufeff记账日期,摘要,金额.*收益分成（场内结算）,100\.00,.*期末余额,,300\.00/s);
    expect(table.replaceAll(/\b\w\w-\w{26}\b|exchange/g, "")).not.toMatch(/[a-z]{3}/);
  });

  test("My purchases downloads a file, and revokes one of two named keys", async () => {
    await openPage(buyer, "#/purchases");
    const card = buyer.locator("article").first();
    const download = () => card.getByRole("button", { name: "下载", exact: true }).click();
    expect((await downloadAfter(buyer, download))[1]).toBe(data);
    await buyer.getByText("API 密钥和连接器").click();
    const keys = new Map<string, string>();
    for (const name of ["报表", "测试"]) {
      await field(buyer, "密钥名称").fill(name);
      await press(buyer, "创建 API 密钥");
      await buyer.getByRole("cell", { name, exact: true }).waitFor();
      keys.set(name, await buyer.locator("pre.secret").first().innerText());
      await press(buyer, "完成");
    }
    await inspect(buyer, "purchases");
    await expectNoJargon(buyer);
    await press(buyer, "吊销密钥“测试”");
    await buyer.locator(".banner .danger").click();
    await shows(buyer, "密钥已吊销");
    const statuses = await buyer.evaluate(
      ([url, tokens]) =>
        Promise.all(
          tokens.map(async (token) => {
            const headers = {
              authorization: `Bearer ${token}`,
              "Circula-Chain": JSON.parse(
                atob(token.split(".")[1]?.replaceAll("-", "+").replaceAll("_", "/") ?? ""),
              ).aud,
            };
            return (await fetch(`${url}/v1/access`, { headers })).status;
          }),
        ),
      [site.connector, [...keys.values()]] as const,
    );
    expect(statuses).toEqual([200, 401]);
  });

  test("a buyer rejects a purchase with a sentence, which both sides can read", async () => {
    await act("deposit", customer.oid, "100.00");
    await openPage(buyer, "#/catalogue");
    for (const name of [product, /^购买$/]) await follow(buyer, name);
    await field(buyer, "用途").selectOption("research");
    await payAndDownload();
    await openTask(buyer, "accept");
    await buyer.getByRole("radio", { name: "拒收" }).check();
    await buyer.getByRole("textbox", { name: "问题说明" }).fill("缺少 <B7> 泊位");
    await inspect(buyer, "rejection");
    await review(buyer);
    await sign(buyer);
    for (const page of [seller, buyer]) {
      await openPage(page, `#/deal/${contracts.at(-1)}`);
      expect(await openDocument(page, "问题说明.txt")).toBe("缺少 <B7> 泊位\n");
      await page.getByRole("button", { name: "销售条款.txt" }).waitFor();
    }
    await openPage(buyer, "#/purchases");
  });

  test("a freeze's review names the buyer, who is told", async () => {
    await follow(buyer, product);
    const title = (await buyer.locator("main a[href^='#/title/pd-']").first().getAttribute("href")) ?? "";
    const regulator = await startApp("regulator");
    await submitKeys(regulator, [join(site.directory, "homes/regulator/keys/officer.pem")]);
    await signedIn(regulator);
    await openPage(regulator, title.replace("title", "freeze"));
    await regulator.getByLabel("原因").or(regulator.getByLabel("理由")).fill("调查");
    await attach(regulator, "order.txt");
    await review(regulator);
    await regulator.locator(".banner", { hasText: "1 家机构将无法访问数据" }).getByText("远帆物流").waitFor();
    await inspect(regulator, "freeze");
    await sign(regulator);
    await mailed(customer.mail, /已被监管机构冻结/);
    await openPage(buyer, "#/");
    await buyer.locator(".banner", { hasText: "已被监管机构冻结" }).getByText(product).waitFor();
  });

  test("the exchange sees the member's contact, licence and balance", async () => {
    const exchange = await startApp("clerk");
    await submitKeys(exchange, [join(site.directory, "homes/exchange/keys/cdo.pem")]);
    await signedIn(exchange);
    await openPage(exchange, `#/organisation/${customer.oid}`);
    for (const text of [customer.mail, "100.00元"]) await shows(exchange, text);
    await exchange.locator(".facts > div", { hasText: "营业执照" }).getByRole("button").first().waitFor();
    await inspect(exchange, "member");
  });
}
