// A seller's invoices, the payment runs of two clerks of an outside bank, and the month end. Each test continues from
// the one before it.
import { readFileSync, renameSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { program } from "../../../sdk/js/tests/client/rehearsal.ts";
import { type Market, openMarket } from "../../../sdk/js/tests/connector/provider.ts";
import { barriers, chromiumPath, slowMachineMs, startBrowser } from "../browser.ts";
import { markReturned, statementText, uploadStatement } from "./bank_statement.ts";
import {
  chooseInvoices,
  confirmBankAccount,
  downloadPaymentRun,
  downloadTaxReport,
  downloadWorkbook,
  openPaymentRun,
  reconcile,
  registerBankAccount,
  runButton,
  signInvoices,
  withdraw,
} from "./month_end.ts";
import { newPerson } from "./people.ts";
import { startPortal, type TestPortal } from "./portal.ts";
import { confirm, signFromInbox } from "./signing.ts";
import { bankReference, openPage, openTask, review } from "./tasks.ts";

const { CIRCULA_SCREENSHOTS: screenshots } = process.env;
const numbers = { buyer: "0006222020200112233", provider: "6222020200998877665" };

const shows = (page: Page, text: string | RegExp) => page.locator("main").getByText(text).first().waitFor();

async function inspect(page: Page, name: string): Promise<void> {
  if (screenshots) await page.screenshot({ path: join(screenshots, `run-${name}.png`), fullPage: true });
  expect(await barriers(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
}

describe.skipIf(!program || !chromiumPath)(
  "payment runs (needs CIRCULA_BIN)",
  { timeout: slowMachineMs },
  () => {
    let market: Market;
    let portal: TestPortal;
    let browser: Browser;
    let buyer: Page;
    let seller: Page;
    let clerk: Page;
    let colleague: Page;
    let paid: string;
    const errors: string[] = [];

    const call = (member: string, command: string) =>
      JSON.parse(market.cli(member, `${command} --json --quiet`));
    const submit = (member: string, command: string): string => call(member, `submit ${command} -y`).id;
    const statusOf = (contract: string) => call("provider", `show ${contract}`).fields.milestones[0].status;

    async function signIn(member: string, ...keys: string[]): Promise<Page> {
      const options = { locale: "zh-CN", ...(keys.length > 0 && { keys }) } as const;
      const { page } = await newPerson(browser, market, member, (error) => errors.push(error), options);
      await page.setViewportSize({ width: 390, height: 844 });
      return page;
    }

    function addKey(member: string, name: string, usage: string): void {
      market.cli(member, `key new ${name} --usage ${usage}`);
      submit(member, `key add ${name}`);
    }

    beforeAll(async () => {
      market = openMarket();
      addKey("exchange-a", "portal", "system");
      addKey("bank", "colleague", "finance");
      submit(
        "bank",
        "funds-in @buyer --exchange @exchange-a --amount 9000.00 --reference T-1 --value-date 2026-06-01",
      );
      portal = await startPortal(market);
      browser = await startBrowser();
      buyer = await signIn("buyer");
      seller = await signIn("provider");
      clerk = await signIn("bank");
      colleague = await signIn("bank", "colleague");
    }, slowMachineMs);
    afterEach(() => expect(errors).toEqual([]));
    afterAll(async () => {
      await browser?.close();
      await portal?.stop();
      market?.end();
    }, slowMachineMs);

    test("one upload settles the orders that its files name, and lists the other files", async () => {
      const asset = market.certify(submit("provider", "asset --title Trips --content policy.txt"));
      const making = `product --title Flows --kind dataset --input ${asset} --process policy.txt`;
      const product = market.certify(submit("provider", making));
      const terms = `--exchange @exchange-a --agreement ${market.agree(product)} --offer policy.txt --purposes research,traffic-planning`;
      const listing = market.submit("provider exchange-a", `listing list ${product} ${terms} --price 100.00`);
      market.submit("provider exchange-a", `listing offer ${listing}`);
      const signing =
        "--acts query --acceptance-days 5 --forum @arbitrator --through 2026-12-31 --text policy.txt";
      const negotiated = market.submit(
        "provider buyer exchange-a",
        `contract sign ${market.order(listing)} ${signing} --instalment 100@2026-11-01`,
      );
      submit("buyer", `hold place ${negotiated} --milestone 1 --through 2026-11-30`);
      const purchase = () => submit("buyer", `contract buy ${listing} --purpose research --again`);
      const contracts = [purchase(), purchase(), purchase(), negotiated];
      const [first, second, third, fourth] = contracts.map((id) => {
        submit("provider", `delivery start ${id} --provider-process out --consumer-process in`);
        submit("provider", `delivery complete ${id} --content policy.txt`);
        submit("buyer", `acceptance accept ${id}`);
        return call("provider", `show ${id}`).fields.order.slice(0, 9);
      });
      const names = [
        `发票_${second}.pdf`,
        `${first}.pdf`,
        `${fourth}.pdf`,
        "scan.pdf",
        `${first} ${third}.pdf`,
      ];
      await chooseInvoices(seller, names);
      for (const text of ["共 5 个文件，3 个已匹配", "文件名中没有订单号", "文件名对应多个订单"])
        await shows(seller, text);
      await inspect(seller, "invoices");
      expect(await signInvoices(seller)).toBe(2);
      await inspect(seller, "invoiced");
      expect(contracts.map(statusOf)).toEqual(["settled", "settled", "accepted", "accepted"]);
      await signFromInbox(await signIn("exchange-a", "finance", "finance-2"));
      expect(statusOf(negotiated)).toBe("settled");
      await openPage(buyer, `#/deal/${contracts[1]}`);
      await shows(buyer, `发票_${second}.pdf`);
    });

    test("a run names and omits the payouts that it cannot vouch for", async () => {
      submit("buyer", "payout order --exchange @exchange-a --amount 7.00 --account 4711");
      for (const [page, number] of [
        [buyer, numbers.buyer],
        [seller, numbers.provider],
      ] as const) {
        await registerBankAccount(page, number);
        await confirmBankAccount(clerk);
      }
      market.cli("exchange-a", "clock advance --by 1d");
      await withdraw(buyer, "1200.50");
      await withdraw(seller, "200");

      const expectOmitted = async (reason: string) => {
        await openPaymentRun(colleague);
        await colleague.locator("tr", { hasText: "1,200.50" }).getByText(reason).waitFor();
        expect(await runButton(colleague).count()).toBe(0);
        await colleague.unrouteAll();
      };
      const alter = (url: RegExp, change: (text: string) => string) =>
        colleague.route(url, async (route) => {
          const response = await route.fetch();
          await route.fulfill({ response, body: change(await response.text()) });
        });
      await alter(/v1\/documents\/\w/, (text) => text.replace("6222", "6223"));
      await expectOmitted("与登记内容不一致");
      await colleague.route(/v1\/documents\/\w/, (route) => route.abort());
      await expectOmitted("未能打开账户信息");
      await alter(/v1\/tasks\?for/, (text) => text.replace('"120050"', '"1120050"'));
      await expectOmitted("与证明一致");
      for (const text of ["申请未指定已登记的银行账户", "暂缓支付"]) await shows(colleague, text);
    });

    test("a freeze after the page was opened stops the download", async () => {
      await openTask(clerk, "pay", "1,200.50");
      await shows(clerk, "尚未列入付款批次");
      await openPaymentRun(clerk);
      await runButton(clerk).waitFor();
      await inspect(clerk, "due");
      const freeze = submit("regulator", "freeze @buyer --reason inquiry --document policy.txt");
      await runButton(clerk).click();
      for (const text of ["未下载文件", "已被监管机构冻结"]) await shows(clerk, text);
      submit("regulator", `unfreeze ${freeze} --reason closed`);
    });

    test("of two clerks who download at once, one gets the run and the other a marked copy", async () => {
      // The colleague has passed every check, and is overtaken on the way to the portal.
      const [reached, overtaken] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
      await colleague.route(/v1\/payment-runs$/, async (route) => {
        reached.resolve();
        await overtaken.promise;
        await route.continue();
      });
      await openPaymentRun(colleague);
      await runButton(colleague).click();
      await reached.promise;
      const run = await downloadPaymentRun(clerk);
      overtaken.resolve();
      paid = `po-${run[0]?.reference.slice(2).toLowerCase()}`;
      expect(run).toEqual([
        {
          holder: call("buyer", "show @buyer").fields.profile.name,
          bank: "工商银行",
          account: numbers.buyer,
          amount: "1200.50",
          currency: "CNY",
          reference: call("bank", `show ${paid}`).transfer_reference,
        },
      ]);
      await shows(clerk, /^您于 .* 下载的批次$/);
      for (const text of ["未下载文件", /^同事于 .* 下载的批次$/]) await shows(colleague, text);
      await inspect(colleague, "overtaken");
      const copy = await downloadWorkbook(colleague.getByRole("button", { name: "下载副本" }));
      expect(copy.name).toMatch(/-副本\.xlsx$/);
      expect(copy.rows[0]?.[0]).toContain("可能已经转账");
      expect(copy.rows.slice(2)).toEqual(run.map((row) => Object.values({ ...row, amount: "1200.5" })));
    });

    test("the payout's task and its payee show the run", async () => {
      await openTask(colleague, "pay", "1,200.50");
      await shows(colleague, "请勿再次转账");
      await inspect(colleague, "task");
      await openPage(buyer, "#/payouts");
      await buyer.locator("tr", { hasText: "1,200.50" }).getByText("的付款批次").waitFor();
      expect(await buyer.getByText("的付款批次").count()).toBe(1);
      await inspect(buyer, "payee");
      const officer = await signIn("bank", "officer");
      await openPaymentRun(officer);
      await shows(officer, "解锁银行的财务密钥");
      await officer.close();
    });

    test("a portal that is down, or has been restored, starts no run unasked", async () => {
      market.cli("exchange-a", "clock advance --by 7d");
      market.cli("exchange-a", "portal backup backup");
      await portal.stop();
      await openPaymentRun(clerk);
      await clerk.locator("main .problem").waitFor();
      expect(await runButton(clerk).count()).toBe(0);
      renameSync(join(market.directory, "homes/exchange-a/portal"), join(market.directory, "lost"));
      market.cli("exchange-a", "portal restore backup");
      await portal.start();
      await openPaymentRun(clerk);
      await shows(clerk, "可能已列入门户丢失的批次");
      expect(await runButton(clerk).count()).toBe(0);
      await inspect(clerk, "restored");
      await clerk.getByLabel("我已向银行核实").check();
      const { rows } = await downloadWorkbook(runButton(clerk));
      expect(rows.slice(1).map((row) => row.slice(2, 4))).toEqual([[numbers.provider, "200"]]);
    });

    test("the page says so if the exchange has no portal", async () => {
      const { page } = await newPerson(browser, market, "bank", (error) => errors.push(error), {
        prepare: (context) =>
          context.route(/v1\/portal$/, async (route) => {
            const response = await route.fetch();
            await route.fulfill({
              response,
              json: { ...(await response.json()), operator: market.oid("buyer") },
            });
          }),
      });
      await openPaymentRun(page);
      await shows(page, "Payment runs require the exchange's portal");
      await page.close();
    });

    test("a payout whose confirmation awaits the second clerk enters no run", async () => {
      submit("bank", `payout paid ${paid} --reference T-2`);
      submit("bank", `payout returned ${paid} --reference T-3`);
      submit("bank", "approval-policy set --rule payout:0.01:finance,finance");
      await withdraw(buyer, "33");
      await openTask(colleague, "pay", "33.00");
      await colleague.getByLabel(bankReference).fill("T-9");
      await review(colleague);
      await confirm(colleague);
      await openPaymentRun(clerk);
      await clerk.locator("tr", { hasText: "33.00" }).getByText("尚待会签").waitFor();
    });

    test("the bank and the exchange reconcile a month with a returned payout, and get the command's tax report", async () => {
      market.cli("exchange-a", "clock advance --by 25d");
      const statement = [
        "Date,Reference,Amount,Balance",
        "2026-06-01,T-1,9000.00,9000.00",
        "2026-06-09,T-2,-1200.50,7799.50",
        "2026-06-09,T-3,1200.50,9000.00",
      ].join("\n");
      market.cli("exchange-a", "tax-report --from 2026-06-01 --through 2026-06-30 -o tax.csv");
      const report = readFileSync(join(market.directory, "tax.csv"), "utf8");
      expect(report).toContain(",3,300.00,0.00,CNY,unverified\r");
      for (const page of [await signIn("exchange-a"), colleague]) {
        expect(await reconcile(page, "2026-06", statement)).toBe("对账一致");
        await inspect(page, "month");
        expect(await downloadTaxReport(page, "2026-06")).toBe(report);
        await inspect(page, "tax");
      }
      await colleague.getByRole("link", { name: "余额构成" }).click();
      await colleague.getByRole("row", { name: /成员的其他资金.*8,760\.00/ }).waitFor();
      await colleague.getByRole("row", { name: /在途出金.*240\.00/ }).waitFor();
      await inspect(colleague, "funds");
      await openPage(buyer, "#/month");
      await shows(buyer, "仅供数据交易机构及其结算银行使用");
    });

    test("unmatched money remains a difference, which the bank's clerk sees explained", async () => {
      const statement = statementText([
        { date: "2026-07-01", reference: "U-1", amount: "300", name: "某某贸易" },
        { date: "2026-07-01", reference: "U-2", amount: "50.00", name: "张三" },
        { date: "2026-07-02", reference: "U-3", amount: "-50.00", name: "张三" },
      ]);
      await uploadStatement(colleague, statement);
      await markReturned(colleague, "张三");
      expect(await reconcile(colleague, "2026-07", statement)).toBe("存在差异");
      for (const text of [/1 笔待认领款项，合计 300\.00/, /标记为已退还，合计 50\.00/])
        await shows(colleague, text);
      await colleague.locator("tr", { hasText: "U-1" }).getByText("认领或退还").waitFor();
      await colleague.locator("tr", { hasText: "U-3" }).getByText("不计入账本").waitFor();
      await inspect(colleague, "unmatched");
    });
  },
);
