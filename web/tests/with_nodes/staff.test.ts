// Two signatures for money, taking a request over, and changes of staff, on a deployed exchange.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { objectText } from "circula";
import type { Page } from "playwright-core";
import { beforeAll, describe, expect, test } from "vitest";
import { chromiumPath, slowMachineMs } from "../browser.ts";
import { program } from "./demo.ts";
import { submitKeys } from "./people.ts";
import { confirm, openFromInbox } from "./signing.ts";
import { act, site } from "./site/deployment.ts";
import { inspect, startApp } from "./site/devices.ts";
import {
  clerks,
  createStaffKey,
  exchangeOid,
  signInStaff,
  staffSettings,
  useStaffedExchange,
} from "./site/staff.ts";
import { press, shows, signedIn } from "./site/steps.ts";
import { bankReference, enterDeposits, openPage, review } from "./tasks.ts";

interface Step {
  cause: string;
  command: string[];
}

const staff = {
  ...clerks,
  zhao: { name: "赵敏", role: "finance" },
  sun: { name: "孙悦", role: "cdo" },
  zhou: { name: "周平", role: "cdo" },
};
const keyOf = (id: string): string =>
  JSON.parse(readFileSync(join(site.directory, `staff/${id}.json`), "utf8")).public_key;
const asMember = <Result>(words: string) => act<Result>("command", "member", ...words.split(" "));
const asClerk = <Result>(id: string, words: string) =>
  act<Result>("clerk", id, "finance", ...words.split(" "));
const requestRows = (page: Page) => page.locator("main tbody a[href^='#/inbox/']");

async function total(kind: string): Promise<string | undefined> {
  const { totals } = await asMember<{ totals: { kind: string; amount_minor: string }[] }>(
    "statement --account",
  );
  return totals.find((one) => one.kind === kind)?.amount_minor;
}

async function openToDo(page: Page): Promise<void> {
  await openPage(page, "#/tasks");
  await page.locator(".key-value").first().waitFor();
}

async function signaturesCheck(): Promise<string | undefined> {
  const { checks } = await act<{ checks: { check: string; detail: string }[] }>(
    "attempt",
    ...["exchange", "deploy", "check", "exchange.toml"],
  );
  return checks.find(({ check }) => check === "signatures")?.detail;
}

describe.skipIf(!program || !chromiumPath)("the staff of an exchange", { timeout: slowMachineMs }, () => {
  let [member, firstDay]: (string | undefined)[] = [];
  const payouts: string[] = [];
  const pages = {} as Record<"li" | "wang" | "zhao", Page>;
  const deposit = (reference: string, amount: string) =>
    `funds-in ${member} --amount ${amount} --reference ${reference} --value-date 2020-01-01`;
  useStaffedExchange({
    staff,
    async earlier() {
      member = await act("member", "member", "远帆物流", "buyer");
      firstDay = await signaturesCheck();
      const file = join(site.directory, "early.json");
      await asClerk("li", `draft ${deposit("E-1", "1")} --signer ${keyOf("sun")} -o ${file}`);
      await asClerk("li", `approval ask ${file}`);
    },
  });
  beforeAll(async () => {
    for (const id of ["li", "wang", "zhao"] as const) pages[id] = await signInStaff(id);
  }, slowMachineMs);

  /** Li drafts them for Wang. */
  async function requestDeposits(...amounts: string[]): Promise<void> {
    const { li } = pages;
    await enterDeposits(
      li,
      amounts.map((amount) => ({ oid: member ?? "", amount, reference: `D-${amount}` })),
    );
    await li.getByLabel(/的签署密钥/).selectOption(keyOf("wang"));
    await shows(li, /需要本机构的.*王芳/);
    await inspect(li, "first-clerk");
    await confirm(li);
  }

  test("are told when the policy takes effect", async () => {
    expect(firstDay).toMatch(/^one finance key can move money until 20/);
    expect(await signaturesCheck()).toBe("deposits and payouts need two finance keys");
    expect(await act("write", staffSettings(staff))).toEqual([]);
  });

  test("add the second clerk to a request from before the policy", async () => {
    const sun = await signInStaff("sun");
    await openFromInbox(sun);
    await shows(sun, "签署人数少于");
    await press(sun, "接手");
    await shows(sun, /需要本机构的.*(李雷.*(王芳|赵敏)|(王芳|赵敏).*李雷)/);
    await confirm(sun);
    const link = await sun.locator(".draft a[href^='#/inbox/']").getAttribute("href");
    await act(
      "command",
      "exchange",
      "approval",
      "decline",
      link?.split("/").at(-1) ?? "",
      "--reason",
      "test",
    );
  });

  test("record a batch of deposits only together, and can decline a part", async () => {
    const { li, wang } = pages;
    await requestDeposits("100", "20", "3");
    await openToDo(li);
    expect(await requestRows(li).count()).toBe(0);
    await openPage(li, "#/tasks?view=waiting");
    await expect.poll(() => requestRows(li).count()).toBe(3);
    expect(await total("deposits")).toBeUndefined();

    await openToDo(wang);
    await shows(wang, "同批另有 2 条记录");
    expect(await requestRows(wang).count()).toBe(1);
    await inspect(wang, "batch-row");
    await openFromInbox(wang);
    await shows(wang, "123.00");
    await press(wang, "拒签");
    await wang
      .locator("li", { hasText: /[^\d]3\.00/ })
      .getByRole("checkbox")
      .check();
    await wang.getByLabel("理由").fill("对账单上没有");
    await inspect(wang, "batch-decline");
    await press(wang, "拒签 1 条（共 3 条）");
    await wang.locator("[data-result=declined]").waitFor();
    await openToDo(wang);
    await openFromInbox(wang, "同批另有 1 条记录");
    await shows(wang, "120.00");
    await shows(wang, "李雷");
    await inspect(wang, "second-clerk");
    await confirm(wang);
    expect(await total("deposits")).toBe("12000");
  });

  test("see on a record who signed it, unlike their customer", async () => {
    const { rows } = await act<{ rows: { record: string }[] }>(
      "command",
      "exchange",
      "history",
      `policy/${exchangeOid}`,
    );
    await openPage(pages.zhao, `#/record/${rows.at(-1)?.record}`);
    for (const text of ["李雷", "王芳", "人员姓名由门户提供"]) await shows(pages.zhao, text);
    await inspect(pages.zhao, "signed-by");

    const customer = await startApp("customer");
    await submitKeys(customer, [join(site.directory, "homes/member/keys/cdo.pem")]);
    await signedIn(customer);
    const names = customer.waitForResponse(
      (reply) => reply.url().endsWith("/v1/keys") && reply.request().method() === "GET",
    );
    await openPage(customer, "#/settings/keys");
    expect(await (await names).json()).toMatchObject({ keys: [] });
  });

  test("take over the batch of an absent colleague, and credit it once", async () => {
    const { li, wang, zhao } = pages;
    await requestDeposits("4000", "500");
    await openToDo(zhao);
    await openFromInbox(zhao, "同批另有");
    await shows(zhao, "王芳");
    await inspect(zhao, "other-clerk");
    await press(zhao, "接手");
    await shows(zhao, "4,500.00");
    await inspect(zhao, "takeover");
    await confirm(zhao);

    await openToDo(wang);
    await shows(wang, "同批另有");
    expect(await wang.getByText("同批另有").count()).toBe(1);
    await openToDo(li);
    await openFromInbox(li, "同批另有");
    await shows(li, "赵敏");
    await confirm(li);
    expect(await total("deposits")).toBe("462000");
    const { subjects } = await act<{ subjects: { tasks: { action: string }[] }[] }>(
      "command",
      "exchange",
      "tasks",
    );
    expect(subjects.flatMap(({ tasks }) => tasks.map(({ action }) => action))).not.toContain("sign_draft");
  });

  test("confirm a batch of payouts only together", async () => {
    const { li, wang } = pages;
    for (const amount of [7, 60]) {
      const words = `submit payout order --amount ${amount} --account 4711 --reference W-${amount}`;
      payouts.push((await asMember<{ id: string }>(words)).id);
    }
    await openPage(li, `#/tasks/batch/pay?of=${payouts.join()}`);
    await li.getByLabel(bankReference).first().waitFor();
    for (const input of await li.getByLabel(bankReference).all()) await input.fill(crypto.randomUUID());
    await review(li);
    await li.getByLabel(/的签署密钥/).selectOption(keyOf("wang"));
    await shows(li, /需要本机构的.*王芳/);
    await confirm(li);
    const statuses = () =>
      Promise.all(
        payouts.map(
          async (id) => (await asMember<{ fields: { status: string } }>(`show ${id}`)).fields.status,
        ),
      );
    expect(await statuses()).toEqual(["ordered", "ordered"]);

    await openToDo(wang);
    await openFromInbox(wang, "远帆物流");
    await shows(wang, "67.00");
    await inspect(wang, "second-clerk-payouts");
    await confirm(wang);
    expect(await statuses()).toEqual(["paid", "paid"]);
  });

  test("cannot record, correct or return anything alone", async () => {
    const { rows } = await act<{ rows: { record: string; fields: { record_type?: number } }[] }>(
      "command",
      "exchange",
      "history",
      `policy/${exchangeOid}`,
    );
    const record = rows.find(({ fields }) => fields.record_type === 18)?.record ?? "";
    const made = objectText("deposit", Buffer.from(record, "hex").subarray(0, 16));
    const attempts = [
      deposit("A-1", "0.01"),
      `deposit correct ${made} --owner ${exchangeOid} --reason mistake`,
      `payout returned ${payouts[0]} --reference A-2`,
    ];
    for (const words of attempts)
      expect(await asClerk("li", `submit ${words} --no-dry-run`), words).toMatchObject({ code: "E_POLICY" });
  });

  test("take over a customer's request, which declines the old one", async () => {
    const terms = `--types delivery --each 1.00 --total 1.00 --through 2099-01-01 --signer ${keyOf("sun")}`;
    await asMember(`draft delegate grant ${exchangeOid} ${terms} -o grant.json`);
    const old = await asMember<{ id: string }>("approval ask grant.json");
    const zhou = await signInStaff("zhou");
    await openFromInbox(zhou, "远帆物流");
    await press(zhou, "接手");
    await shows(zhou, "您正在接手此请求");
    await confirm(zhou);
    const link = await zhou.locator(".draft a[href^='#/inbox/']").getAttribute("href");
    expect(await asMember(`show ${old.id}`)).toMatchObject({ fields: { status: "declined" } });
    expect(await asMember(`approval give ${link?.split("/").at(-1)}`)).toMatchObject({
      id: expect.stringMatching(/^md-/),
    });
  });

  test("lose their key with their line, and a newcomer's is registered", async () => {
    await requestDeposits("70000");
    const wu = await startApp("wu");
    await createStaffKey(wu, "wu");
    await inspect(wu, "staff-key");
    const { wang: _, ...others } = staff;
    const settings = staffSettings({ ...others, wu: { name: "吴迪", role: "finance" } });
    await act("command", "exchange", ..."key new extra --usage finance".split(" "));
    await act("command", "exchange", ..."submit key add extra".split(" "));
    const steps = await act<Step[]>("write", settings);
    expect(steps.map(({ cause }) => cause).sort()).toEqual([
      "The key of 吴迪 is not registered",
      "This finance key belongs to nobody under [staff]",
      "This key of 王芳 is no longer described",
    ]);
    expect(await asClerk("wang", `show policy/${exchangeOid}`)).toHaveProperty("fields");
    for (const { command } of steps) await act("command", "exchange", ...command);
    expect(await asClerk("wang", `show policy/${exchangeOid}`)).toMatchObject({
      code: "E_KEY_UNKNOWN",
    });
    const successor = await signInStaff("wu");
    await openFromInbox(successor, "70,000.00");
    await press(successor, "接手");
    await shows(successor, "您正在接手此请求");
    await confirm(successor);
    await openToDo(pages.li);
    await openFromInbox(pages.li, "70,000.00");
    await confirm(pages.li);
    expect(await total("deposits")).toBe("7462000");
    await openToDo(successor);
    expect(await successor.locator("main").innerText()).not.toContain("70,000.00");
  });
});
