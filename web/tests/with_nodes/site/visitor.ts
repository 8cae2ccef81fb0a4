// A visitor asks about a product without joining, and later joins in order to buy it.
import { join } from "node:path";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { submitKeys } from "../people.ts";
import { openPage } from "../tasks.ts";
import { act, site } from "./deployment.ts";
import { inspect, startApp, startDevice, useDevices } from "./devices.ts";
import {
  apply,
  confirmMail,
  enter,
  enterPassword,
  field,
  follow,
  mailedLink,
  newCustomer,
  press,
  shows,
  signedIn,
  signIn,
  visit,
} from "./steps.ts";

async function openProduct(page: Page): Promise<string> {
  await visit(page, "#/catalogue");
  await page.locator(".tile").getByRole("link", { name: site.product }).click();
  await page.waitForURL(/#\/listing\//);
  return new URL(page.url()).hash;
}

export default function tests(): void {
  useDevices();

  test("a visitor asks the seller with a mailed code, and the seller finds the question under To do", async () => {
    const { mail } = await newCustomer();
    const visitor = await startDevice("visitor");
    await openProduct(visitor);
    await follow(visitor, "咨询卖方");
    await confirmMail(visitor, mail);
    await field(visitor, "姓名及单位").fill("李娜 <远帆物流>");
    await press(visitor, "发送");
    await shows(visitor, "请填写此项");
    await field(visitor, "消息内容").fill("是否覆盖内河港口？\n多久更新一次？");
    await inspect(visitor, "enquiry");
    await press(visitor, "发送");
    await shows(visitor, "咨询已发送");
    await visitor.context().close();

    const seller = await startApp("seller");
    await submitKeys(seller, [join(site.directory, "homes/seller/keys/officer.pem")]);
    await signedIn(seller);
    await openPage(seller, "#/tasks");
    await follow(seller, "答复访客咨询");
    for (const text of ["李娜 <远帆物流>", "多久更新一次？", site.product]) await shows(seller, text);
    expect(await seller.getByRole("link", { name: mail }).getAttribute("href")).toBe(`mailto:${mail}`);
    await inspect(seller, "enquiry-received");
    await press(seller, "标为已答复并删除");
    await shows(seller, "待办事项");
    await expect.poll(() => seller.getByRole("link", { name: "答复访客咨询" }).count()).toBe(0);
    await seller.context().close();
  });

  test("joining returns to the chosen product, even from the mail in another browser", async () => {
    const customer = await newCustomer();
    const phone = await startDevice("first");
    const product = await openProduct(phone);
    await phone.locator("main a[href^='#/sign-in?next']").first().click();
    await phone.waitForURL(/#\/sign-in/);
    await apply(phone, customer, undefined, new URL(phone.url()).hash);
    await phone.context().close();
    await act("approve", customer.oid);

    const laptop = await startDevice("second");
    await laptop.goto(await mailedLink(customer, "#/join"));
    await follow(laptop, "登录查看审核结果");
    await signIn(laptop, customer);
    await enter(laptop, "恢复码", customer.recoveryCode);
    await enterPassword(laptop, customer.password);
    await laptop.waitForURL(({ hash }) => hash === product);
    await openPage(laptop, "#/tasks");
    await shows(laptop, "暂无待办");
    expect(await laptop.getByText("复核审批策略变更").count()).toBe(0);
    await laptop.context().close();
  });
}
