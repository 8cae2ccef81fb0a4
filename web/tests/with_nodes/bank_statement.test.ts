// Two clerks of a bank, each with one finance key, import its statements.
import { join } from "node:path";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { program } from "../../../sdk/js/tests/client/rehearsal.ts";
import { barriers, chromiumPath, slowMachineMs } from "../browser.ts";
import { downloaded } from "../figures.ts";
import {
  assignPayer,
  markReturned,
  openTransfers,
  openUnmatched,
  reverseDeposit,
  type StatementLine,
  signStatement,
  signTransfers,
  statementText,
  unmatchedRow,
  uploadStatement,
} from "./bank_statement.ts";
import { importFixture } from "./importing.ts";
import { startPortal, type TestPortal } from "./portal.ts";
import { confirm, openFromInbox, signFromInbox } from "./signing.ts";
import { openPage } from "./tasks.ts";

const { CIRCULA_SCREENSHOTS: screenshots } = process.env;

describe.skipIf(!program || !chromiumPath)(
  "a bank statement (needs CIRCULA_BIN)",
  { timeout: slowMachineMs },
  () => {
    const { market, run, write, importer, oid } = importFixture();
    let portal: TestPortal | undefined;
    let account = "";
    const all: StatementLine[] = [];
    const [buyerName, branch, stranger] = ["海岚数据有限公司", "海岚数据有限公司思明分公司", "张三"];

    const json = (member: string, line: string) => JSON.parse(run(member, `${line} --json`));
    const balance = (member: string): string =>
      json("exchange-a", `show account/avail/${oid(member)}@${oid("exchange-a")}/CNY`).fields.balance_minor;
    const line = (reference: string, amount: string, name: string, remark = ""): StatementLine => ({
      date: "2026-06-03",
      reference,
      amount,
      name,
      remark,
    });
    const row = (page: Page, text: RegExp) => page.locator("tr", { hasText: text }).first().waitFor();

    async function clerk(key: string): Promise<Page> {
      const { page } = await importer("bank", "deposits", { keys: [key], locale: "zh-CN" });
      await page.setViewportSize({ width: 390, height: 844 });
      return page;
    }

    async function inspect(page: Page, name: string): Promise<void> {
      if (screenshots)
        await page.screenshot({ path: join(screenshots, `statement-${name}.png`), fullPage: true });
      expect(await barriers(page)).toEqual([]);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
    }

    beforeAll(() => {
      account = `${oid("exchange-a")}-CNY`;
      run("buyer", `submit org update --name ${buyerName} -y`);
      run(
        "bank",
        "submit approval-policy set --rule funds_in:finance,finance --rule payout:finance,finance -y",
      );
      run("exchange-a", "clock advance --by 2d");
      run("exchange-a", "key new portal --usage system");
      run("exchange-a", "submit key add portal -y");
    }, slowMachineMs);
    afterAll(() => portal?.stop());

    test("without a portal, the page says what is not shared, and refuses a member that the node has swapped", async () => {
      const page = await clerk("finance");
      await uploadStatement(page, statementText([line("A1", "1.00", buyerName)]), account);
      await page.getByText("该数据交易机构没有门户").waitFor();
      const other = json("bank", `show org/${oid("vendor-b")}`).fields.profile.name;
      await page.route("**/v1/imports/plan", (route) =>
        route.continue({ postData: route.request().postData()?.replace(buyerName, other) ?? "" }),
      );
      await page.getByRole("button", { name: "重新检查" }).click();
      await page.getByText("与第 2 行不符").waitFor();
    });

    test("names credit members with two signatures, and unmatched money stays on a list", async () => {
      portal = await startPortal(market());
      const [first, second] = [await clerk("finance"), await clerk("finance-2")];
      all.push(
        line("D1", "1000.00", buyerName),
        line("D2", "200.00", branch),
        line("D3", "30.00", stranger),
        line("D4", "4.00", "李四"),
      );
      await uploadStatement(first, statementText(all), account);
      await unmatchedRow(first, branch).getByText("根据相近的名称推荐").waitFor();
      await row(first, /按注册名称匹配.*1,000\.00.*D1/);
      await inspect(first, "import");
      await assignPayer(first, branch);
      expect(await signStatement(first)).toBe(1);
      await first.getByText("等待同事签署：2 条").waitFor();
      await uploadStatement(first, statementText(all), account);
      expect(await signStatement(first)).toBe(0);

      await openTransfers(second, "deposits");
      await row(second, new RegExp(`${buyerName}\\s*经办人指定${branch}.*200\\.00.*6月3日.*D2`));
      await second.locator(".facts div", { hasText: /入金合计\D*1,200\.00/ }).waitFor();
      await inspect(second, "second-signer");
      expect(() => balance("buyer")).toThrow();
      await confirm(second);
      expect(balance("buyer")).toBe("120000");

      await openPage(second, `#/deposits?account=${account}`);
      await second.getByText("待认领款项：2 笔").waitFor();
      await inspect(second, "deposits");
      await openUnmatched(second, account);
      await markReturned(second, "李四");
      await inspect(second, "unmatched");
      await assignPayer(second, stranger, oid("vendor-b"));
      await signStatement(second);
      await openFromInbox(first);
      await row(first, new RegExp(`${stranger}.*D3`));
      await confirm(first);
      await uploadStatement(first, statementText(all), account);
      await unmatchedRow(first, "李四").getByText("已退还付款人").waitFor();
      await first.locator(".key-figures > div", { hasText: /^已是最新3\s*$/ }).waitFor();
      all.pop();
    });

    test("the next statement applies the colleague's choice, and pays and returns payouts", async () => {
      const [paid = "", bounced = ""] = ["100.00", "50.00"].map((amount) => {
        const { id } = json(
          "buyer",
          `submit payout order --exchange @exchange-a --amount ${amount} --account ICBC -y`,
        );
        return json("bank", `show ${id}`).transfer_reference;
      });
      const lines = [
        line("P2", "50.00", buyerName, `退汇 ${bounced}`),
        line("P2", "-50.00", buyerName, bounced),
        line("P1", "-100.00", buyerName, paid),
        line("D5", "5.00", branch),
      ];
      all.push(...lines);
      const [first, second] = [await clerk("finance-2"), await clerk("finance")];
      await uploadStatement(first, statementText(lines), account);
      expect(await signStatement(first)).toBe(3);
      await openTransfers(second, "deposits");
      await row(second, /沿用门户保存的指定.*D5/);
      await confirm(second);
      await openPage(second, "#/tasks");
      const toDo = await downloaded(second.getByRole("button", { name: "下载 CSV" }).first());
      expect(toDo.match(/确认出金|复核已付款的出金/g)).toEqual(["复核已付款的出金", "复核已付款的出金"]);
      await openTransfers(second, "payouts");
      await row(second, /出金退回.*50\.00.*P2/);
      await signTransfers(second, "payouts");
      expect(balance("buyer")).toBe("110500");
      expect(json("exchange-a", `reconcile ${write("june.csv", statementText(all))}`).differences).toEqual(
        [],
      );
    });

    test("a mistaken deposit is found by its reference and reversed, and its payer is forgotten", async () => {
      const [first, second] = [await clerk("finance"), await clerk("finance-2")];
      await reverseDeposit(first, "d3", "误认付款人", account);
      await signFromInbox(second);
      await signFromInbox((await importer("exchange-a", "members")).page);
      expect(balance("vendor-b")).toBe("0");
      await uploadStatement(first, statementText([line("D6", "6.00", stranger)]), account);
      await unmatchedRow(first, stranger).getByText("没有使用此名称的成员").waitFor();
      await openPage(first, `#/deposits?account=${account}`);
      await first.locator("tr", { hasText: "1,000.00" }).getByRole("link", { name: "更正" }).click();
      await first.getByText("修改成员或金额").click();
      await inspect(first, "correction");
    });
  },
);
