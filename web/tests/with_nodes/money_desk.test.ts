// The month of docs/guides/clerk.md, on a deployed exchange whose two clerks each hold only their own key. Each test
// continues from the one before it.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { chromiumPath, slowMachineMs } from "../browser.ts";
import {
  openTransfers,
  type StatementLine,
  signStatement,
  signTransfers,
  statementText,
  uploadStatement,
} from "./bank_statement.ts";
import { program } from "./demo.ts";
import {
  chooseInvoices,
  confirmBankAccount,
  downloadPaymentRun,
  downloadTaxReport,
  openPaymentRun,
  reconcile,
  registerBankAccount,
  runButton,
  signInvoices,
  withdraw,
} from "./month_end.ts";
import { submitKeys } from "./people.ts";
import { type Frame, picture } from "./picture.ts";
import { confirm } from "./signing.ts";
import { act, passTime, site } from "./site/deployment.ts";
import { inspect, startApp } from "./site/devices.ts";
import { exchangeOid, signInStaff, useStaffedExchange } from "./site/staff.ts";
import { shows, signedIn } from "./site/steps.ts";
import { openPage } from "./tasks.ts";

const trades = ["物流", "保险", "航运", "地图", "能源", "零售", "咨询", "出行", "建设", "农业"];
const buyers = trades.map((trade, at) => ({ home: `buyer-${at}`, name: `远帆${trade}有限公司` }));
const seller = { home: "seller", name: "海岚数据有限公司" };
const payees = [
  { ...seller, account: "6222020200998877665", amounts: ["4000.00", "3000.00", "2000.00", "800.00"] },
  { ...buyers[0], account: "0006222020200112233", amounts: ["100.00", "60.50", "39.50"] },
  { ...buyers[1], account: "6222020200445566778", amounts: ["50.00", "70.00", "80.00"] },
] as const;

const command = <Result>(home: string, words: string, ...more: string[]) =>
  act<Result>("command", home, ...words.split(" "), ...more);

async function balanceOf(oid: string | undefined): Promise<string> {
  const account = `show account/avail/${oid}@${exchangeOid}/CNY`;
  const { fields = {} } = await act<{ fields?: { balance_minor?: string } }>(
    "attempt",
    ...`exchange ${account}`.split(" "),
  );
  return fields.balance_minor ?? "0";
}

async function signInMember(home = ""): Promise<Page> {
  const page = await startApp("member");
  await submitKeys(
    page,
    ["officer", "cdo", "finance"].map((key) => join(site.directory, `homes/${home}/keys/${key}.pem`)),
  );
  await signedIn(page);
  return page;
}

/** Checks a screen on a phone. For the manual, it also saves it on a desktop. */
async function inspectAndSave(page: Page, name: string, frame: Frame): Promise<void> {
  await inspect(page, name);
  await picture(page, name, frame);
}

describe.skipIf(!program || !chromiumPath)(
  "a month at the money desk",
  { timeout: 3 * slowMachineMs },
  () => {
    const oids = new Map<string | undefined, string>();
    const statement: StatementLine[] = [];
    /** Text that the clerks have entered after signing in. */
    const typed: string[] = [];
    const [month = "", nextMonth = ""] = [1, 2].map((ahead) => {
      const now = new Date(Date.now() + 8 * 3_600_000);
      return new Date(Date.UTC(now.getUTCFullYear(), now.getUTCMonth() + ahead)).toISOString().slice(0, 7);
    });

    useStaffedExchange({
      fee: "2%",
      async earlier() {
        for (const { home, name } of buyers) oids.set(home, await act("member", home, name, "buyer"));
        oids.set(seller.home, await act("member", seller.home, seller.name, "provider"));
      },
    });

    async function signInClerk(id: string): Promise<Page> {
      const page = await signInStaff(id);
      await page.exposeFunction("noteTyped", (text: string) => typed.push(text));
      await page.evaluate(() =>
        addEventListener("input", ({ target }) => {
          const { type, value } = target as HTMLInputElement;
          if (!["file", "checkbox", "select-one"].includes(type)) Reflect.get(window, "noteTyped")(value);
        }),
      );
      return page;
    }

    /** The bank books a transfer. */
    function book(day: string, amount: string, name: string, remark = ""): StatementLine {
      const line = {
        date: `${month}-${day}`,
        reference: `HB${8_100 + statement.length}`,
        amount,
        name,
        remark,
      };
      statement.push(line);
      return line;
    }

    /** The month so far, with a column of balances. */
    function exported(): string {
      const [heading, ...rows] = statementText(statement).split("\r\n");
      let balance = 0;
      const lines = statement.map(({ amount }, at) => {
        balance += Number(amount);
        return `${rows[at]},${balance.toFixed(2)}`;
      });
      return [`${heading},余额`, ...lines].join("\r\n");
    }

    test("30 transfers that carry only a name are credited by two clerks, not by one", async () => {
      await passTime(`${month}-02 10:00`);
      for (const amount of ["500.00", "400.00", "300.00"])
        for (const { name } of buyers) book("02", amount, name, "数据采购款");
      const li = await signInClerk("li");
      await uploadStatement(li, exported());
      await shows(li, "12,000.00");
      await inspectAndSave(li, "desk-statement", { width: 1500, height: 690 });
      expect(await signStatement(li)).toBe(1);
      expect(await balanceOf(oids.get("buyer-0"))).toBe("0");
      const alone = `submit funds-in ${oids.get("buyer-0")} --exchange ${exchangeOid} --amount 999999.00`;
      expect(
        await act(
          "clerk",
          "li",
          "finance",
          ...`${alone} --reference X-1 --value-date ${month}-02`.split(" "),
        ),
      ).toMatchObject({
        code: "E_DRAFT",
      });

      const wang = await signInClerk("wang");
      await openTransfers(wang, "deposits");
      await shows(wang, "12,000.00");
      await inspectAndSave(wang, "desk-second-clerk", { showsEnd: true });
      await confirm(wang);
      for (const { home } of buyers) expect(await balanceOf(oids.get(home))).toBe("120000");
    });

    test("100 purchases pay a fee that the seller never typed, and one upload invoices them", async () => {
      const data = join(site.directory, "berths.csv");
      writeFileSync(data, "泊位,利用率\nB1,20\n");
      const listing = await act("sell", seller.home, data, "--title", "泊位利用率", "--price", "100.00");
      const orders: string[] = [];
      for (const { home } of buyers)
        for (let count = 0; count < 10; ++count)
          orders.push(await act("purchase", home, seller.home, listing, data));

      const page = await signInMember(seller.home);
      await chooseInvoices(
        page,
        orders.map((order) => `发票_${order.slice(0, 9)}.pdf`),
      );
      await shows(page, /100 个已匹配|100 of 100/);
      expect(await signInvoices(page)).toBe(2);
      expect([await balanceOf(oids.get(seller.home)), await balanceOf(exchangeOid)]).toEqual([
        "980000",
        "20000",
      ]);
    });

    test("10 payouts leave in one payment run", async () => {
      const li = await signInClerk("li");
      for (const { home, account } of payees) {
        await registerBankAccount(await signInMember(home), account);
        await confirmBankAccount(li);
      }
      await passTime(`${month}-12 10:00`);
      for (const { home, amounts } of payees) {
        const page = await signInMember(home);
        for (const amount of amounts) await withdraw(page, amount);
        if (home !== seller.home) continue;
        for (const address of ["#/payouts", "#/tasks?view=waiting"]) {
          await openPage(page, address);
          await shows(page, /first payout waits until 19 |首笔出金须等到 ?\d+年\d+月19日/);
        }
      }

      await passTime(`${month}-20 10:00`); // a seller's first payout waits 7 days
      const wang = await signInClerk("wang");
      await openPaymentRun(wang);
      await runButton(wang).waitFor();
      await inspectAndSave(wang, "desk-payment-run", { height: 465 });
      const run = await downloadPaymentRun(wang);
      expect(run.map(({ holder, account, amount }) => [holder, account, amount]).sort()).toEqual(
        payees
          .flatMap(({ name, account, amounts }) => amounts.map((amount) => [name, account, amount]))
          .sort(),
      );
      for (const { holder, amount, reference } of run) book("20", `-${amount}`, holder, reference);
      const returned = run.find(({ amount }) => amount === "60.50");
      book("21", "60.50", returned?.holder ?? "", `退汇 ${returned?.reference}`);
    });

    test("the next statement marks nine as paid and one as returned, again with two signatures", async () => {
      await passTime(`${month}-22 10:00`);
      const [li, wang] = [await signInClerk("li"), await signInClerk("wang")];
      await openPaymentRun(li);
      await li.getByRole("button", { name: /^(Download a copy|下载副本)$/ }).waitFor();
      expect(await runButton(li).count()).toBe(0);
      expect(await li.locator(`main a[href='#/import/deposits?exchange=${exchangeOid}']`).count()).toBe(1);
      const unpaid = async () => {
        const { subjects } = await command<{ subjects: { tasks: { action: string }[] }[] }>(
          "exchange",
          "tasks",
        );
        return subjects.filter(({ tasks }) => tasks.some(({ action }) => action === "pay")).length;
      };
      await uploadStatement(wang, exported());
      await inspectAndSave(wang, "desk-paid", { width: 1500, height: 680 });
      await signStatement(wang);
      expect(await unpaid()).toBe(10);
      expect(await balanceOf(oids.get("buyer-0"))).toBe("0");
      await signTransfers(li, "payouts");
      expect(await unpaid()).toBe(0);
      const balances = await Promise.all(payees.map(({ home }) => balanceOf(oids.get(home))));
      expect(balances).toEqual(["0", "6050", "0"]);
    });

    test("the month reconciles, and no clerk has typed anything", async () => {
      await passTime(`${nextMonth}-02 10:00`);
      const li = await signInClerk("li");
      expect(await reconcile(li, month, exported())).toMatch(/^(Reconciled|对账一致)$/);
      await inspectAndSave(li, "desk-month-end", { height: 780 });
      expect(await downloadTaxReport(li, month)).toContain(",100,10000.00,0.00,CNY");
      expect(typed).toEqual([]);
    });
  },
);
