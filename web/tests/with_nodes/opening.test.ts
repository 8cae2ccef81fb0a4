// The first sale of an exchange that `circula deploy` has just opened. tests/deployment runs each test by its name.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { slowMachineMs } from "../browser.ts";
import { downloadAfter } from "./download.ts";
import { approve } from "./joining.ts";
import { submitKeys } from "./people.ts";
import { textFile } from "./selling.ts";
import { signFromInbox } from "./signing.ts";
import { site, useDeployment } from "./site/deployment.ts";
import { inspect, startDevice, useDevices } from "./site/devices.ts";
import {
  apply,
  type Customer,
  enter,
  enterPassword,
  field,
  follow,
  newCustomer,
  press,
  shows,
  sign,
  signedIn,
  signIn,
  visit,
} from "./site/steps.ts";
import { completeTask, openPage, recordDeposit } from "./tasks.ts";

const { CIRCULA_OPERATOR: operator = "" } = process.env;
const product = "泊位利用率";
const data = "泊位,利用率\nB1,20\nB2,35\n";
const kept = () => join(operator, "customer.json");

/** As the pilot of docs/operations/install.md. */
async function signInAsStaff(): Promise<Page> {
  const page = await startDevice("staff");
  const app = join(site.directory, "circula.html");
  await visit(page, "");
  writeFileSync(app, await page.evaluate(() => fetch("/circula.html").then((reply) => reply.text())));
  await page.goto(`file://${app}`);
  await enter(page, "门户或节点地址", site.url);
  await press(page, "确认并连接");
  await submitKeys(
    page,
    ["officer", "cdo", "finance"].map((key) => join(operator, `.circula/keys/${key}.pem`)),
  );
  await signedIn(page);
  return page;
}

async function admit(staff: Page, profile: string, role: RegExp): Promise<[Page, Customer]> {
  const [page, customer] = [await startDevice(profile), await newCustomer()];
  await apply(page, customer, role);
  await openPage(staff, "#/");
  await approve(staff, "远帆物流");
  await shows(page, "启用账号");
  await enterPassword(page, customer.password);
  await signedIn(page);
  return [page, customer];
}

async function openKeys(buyer: Page): Promise<void> {
  await openPage(buyer, "#/purchases");
  await press(buyer, "文件和密钥");
  await buyer.getByText("API 密钥和连接器").click();
}

describe.skipIf(!operator)("a new exchange (needs tests/deployment)", { timeout: 3 * slowMachineMs }, () => {
  useDeployment();
  useDevices();

  test("sells a stranger's file to a stranger", async () => {
    const staff = await signInAsStaff();
    const [seller] = await admit(staff, "seller", /出售自有数据/);
    await seller.waitForURL(/bank-account/);
    await openPage(seller, "#/sell");
    await seller.getByLabel("数据不含个人信息").check();
    await field(seller, "上传文件").setInputFiles(textFile(`${product}.csv`, data));
    await shows(seller, "数据已上传");
    await field(seller, "说明").first().fill("各泊位的日利用率");
    await press(seller, "下一步");
    await press(seller, "下一步");
    await field(seller, "单价 / 份").fill("100");
    await press(seller, "核对");
    for (const prefix of ["as", "pd"]) {
      await sign(seller);
      await seller.waitForURL(new RegExp(`#/sell/${prefix}-`));
      for (const action of ["accept_application", "issue"]) await completeTask(staff, action);
      await inspect(staff, "staff");
    }
    await sign(seller);
    await shows(seller, "修订版 1：");
    await signFromInbox(staff);

    const [buyer, customer] = await admit(staff, "buyer", /购买数据/);
    await recordDeposit(staff, { oid: customer.oid, amount: "100", reference: customer.oid });
    await openPage(buyer, "#/catalogue");
    await buyer.locator(".tile").getByRole("link", { name: product }).click();
    await follow(buyer, /^购买$/);
    await field(buyer, "用途").selectOption("research");
    const download = buyer.waitForEvent("download");
    expect((await downloadAfter(buyer, () => sign(buyer)))[1]).toBe(data);
    await openKeys(buyer);
    await field(buyer, "密钥名称").fill("报表");
    await press(buyer, "创建 API 密钥");
    const key = await buyer.locator("pre.secret").first().innerText();
    writeFileSync(kept(), JSON.stringify({ ...customer, key, link: (await download).url() }));
  });

  test("lets the buyer revoke its API key", async () => {
    const buyer = await startDevice("buyer");
    await visit(buyer, "#/sign-in");
    await signIn(buyer, JSON.parse(readFileSync(kept(), "utf8")));
    await signedIn(buyer);
    await openKeys(buyer);
    await press(buyer, "查看密钥");
    await press(buyer, "吊销密钥“报表”");
    await buyer.locator(".banner .danger").click();
    await shows(buyer, "密钥已吊销");
  });

  test("serves the buyer who returns after a restore", async () => {
    const buyer = await startDevice("buyer");
    await visit(buyer, "");
    await shows(buyer, "没有其他机构确认账本记录");
    await inspect(buyer, "lone-front");
    await visit(buyer, "#/sign-in");
    await signIn(buyer, JSON.parse(readFileSync(kept(), "utf8")));
    await signedIn(buyer);
    await openPage(buyer, "#/purchases");
    expect((await downloadAfter(buyer, () => press(buyer, "下载")))[1]).toBe(data);
  });
});
