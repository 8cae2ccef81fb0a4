// A seller's application, and the uses of its recovery code.
import { execFile } from "node:child_process";
import { chmodSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { program } from "../../../../sdk/js/tests/client/rehearsal.ts";
import { chooseLicence } from "../joining.ts";
import { confirm } from "../signing.ts";
import { enterBankAccount, openPage } from "../tasks.ts";
import { act, mailed, site } from "./deployment.ts";
import { inspect, startApp, startDevice, useDevices } from "./devices.ts";
import {
  apply,
  type Customer,
  confirmMail,
  enter,
  enterPassword,
  field,
  follow,
  mailedLink,
  newCustomer,
  press,
  proceed,
  shows,
  sign,
  signedIn,
  signIn,
  visit,
  writeDownCode,
} from "./steps.ts";

const passphrase = "for the key file";

export default function tests(): void {
  let customer: Customer;
  let phone: Page;
  let laptop: Page;
  useDevices();

  test("a reload keeps the step and the entries, but no password", async () => {
    const { mail, password } = await newCustomer();
    const page = await startDevice("reloaded");
    await visit(page, "#/join");
    await enter(page, "电子邮箱", mail);
    await field(page, "验证码").waitFor();
    await page.reload();
    await enter(page, "验证码", await mailed(mail, /\d{6}/));
    await field(page, "机构名称").fill("远帆物流");
    await field(page, "新密码").fill(password);
    await page.reload();
    expect(await field(page, "机构名称").inputValue()).toBe("远帆物流");
    const stored = () => page.evaluate(() => JSON.stringify(sessionStorage));
    expect(await stored()).not.toContain(password);
    await visit(page, "#/catalogue");
    await expect.poll(stored).not.toContain(mail);
    await page.context().close();
  });

  test("a refused application is corrected with the password", async () => {
    customer = await newCustomer();
    phone = await startDevice("phone");
    await apply(phone, customer, /出售自有数据/);
    await act("refuse", customer.oid, "信用代码与执照不符");
    await shows(phone, "信用代码与执照不符");
    await inspect(phone, "refused");
    await phone.locator(".page-header .primary").click();
    await enterPassword(phone, customer.password);
    customer.oid = await act("oid");
    await enter(phone, "统一社会信用代码", customer.oid);
    await shows(phone, "待审核");
    await phone.context().close();
    await act("approve", customer.oid);
  });

  test("another browser activates the account with the recovery code, and the first loses its officer key", async () => {
    laptop = await startDevice("laptop");
    await laptop.goto(await mailedLink(customer, "#/join"));
    await follow(laptop, "登录查看审核结果");
    await shows(laptop, "还没有账号");
    await signIn(laptop, customer);
    await shows(laptop, "或在此输入恢复码");
    await inspect(laptop, "other-browser");
    await enter(laptop, "恢复码", customer.recoveryCode);
    await enterPassword(laptop, customer.password);
    await signedIn(laptop);
    phone = await startDevice("phone");
    await visit(phone, "#/join");
    await shows(phone, "登录查看审核结果");
    await phone.context().close();
  });

  test("its bank account then needs no recovery code", async () => {
    await field(laptop, "开户行").waitFor();
    await inspect(laptop, "bank-account");
    await enterBankAccount(laptop, "6222 0000 4711");
    await sign(laptop);
  });

  test("the exchange replaces a lost recovery code after a delay", async () => {
    await visit(laptop, "#/settings/keys");
    await press(laptop, "使用恢复码");
    await follow(laptop, "恢复码丢失");
    await confirmMail(laptop, customer.mail);
    await chooseLicence(laptop);
    await shows(laptop, /72 ?小时/);
    await proceed(laptop);
    const code = await writeDownCode(laptop);
    await act("approve", customer.oid);
    await laptop.reload();
    await enter(laptop, "恢复码", code);
    await shows(laptop, "新的恢复码将于");
    await inspect(laptop, "recovered");
    await signedIn(laptop);
    await laptop.context().close();
  });

  test("without the portal, the recovery code signs in the app, and becomes a key file for commands", async () => {
    await act("stop");
    onTestFinished(() => act<void>("restart", "ed25519"));
    const app = await startApp("app");
    await press(app, "使用恢复码");
    await enter(app, "恢复码", customer.recoveryCode);
    await signedIn(app);
    await openPage(app, "#/settings/keys");
    await app.getByRole("button", { name: /^吊销.*系统/ }).click();
    await confirm(app);
    await press(app, "返回");
    await app.getByText("将恢复码导出为密钥文件").click();
    await field(app, "恢复码").fill(customer.recoveryCode);
    await inspect(app, "export");
    const [file] = await Promise.all([app.waitForEvent("download"), enter(app, "文件加密口令", passphrase)]);

    const home = join(site.directory, "homes", customer.oid);
    await file.saveAs(join(home, "keys/officer.pem"));
    // As in docs/guides/joining.md.
    const [, key] = /^Public key: (\w+)/m.exec(readFileSync(await file.path(), "utf8")) ?? [];
    writeFileSync(join(home, "keys/officer.pub"), `${key} officer\n`);
    chmodSync(join(home, "keys/officer.pem"), 0o600);
    const env = {
      SSL_CERT_FILE: join(site.directory, "tls/authority.pem"),
      CIRCULA_PASSPHRASE_FILE: join(home, "passphrase"),
    };
    writeFileSync(env.CIRCULA_PASSPHRASE_FILE, passphrase, { mode: 0o600 });
    const run = (line: string) => promisify(execFile)(program, [...line.split(" "), "--home", home], { env });
    await run(`context set --node ${site.node} --trust ${site.directory}/policy.txt --oid ${customer.oid}`);
    await run("key new spare --usage finance");
    expect((await run("submit key add spare --yes --json")).stdout).toContain('"E_OK"');
  });
}
