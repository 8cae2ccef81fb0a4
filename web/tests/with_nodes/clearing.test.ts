// A member of the exchange "harbour" buys at exchange-a, and the exchanges clear the difference.
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { verify } from "circula";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { chromiumPath, slowMachineMs, startBrowser, waitMs } from "../browser.ts";
import { openFromMenu } from "../menu.ts";
import { newPerson, type Person } from "./people.ts";
import { confirm } from "./signing.ts";

const guestOid = "91310000MA1FL5HN02";
const harbourOid = "91350100M000100Y43";

describe.skipIf(!program || !chromiumPath)("clearing (needs CIRCULA_BIN)", { timeout: slowMachineMs }, () => {
  let market: Rehearsal;
  let browser: Browser;
  let listing: string;
  let host: Person;
  const errors: string[] = [];
  const signIn = (member: string) =>
    newPerson(browser, market, member, (error) => errors.push(error), { keys: ["finance", "officer"] });
  const run = (member: string, line: string) => market.run(...line.split(" "), "--home", `homes/${member}`);
  const json = (member: string, line: string) =>
    JSON.parse(/^\{.*/ms.exec(run(member, `${line} --json`))?.[0] ?? "");
  const path = (name: string) => join(market.directory, name);
  const read = (name: string) => readFileSync(path(name), "utf8");

  /** The id of the task's subject. Waiting for it also lets the node's views catch up. */
  async function awaitTask(member: string, action: string): Promise<string> {
    const find = () =>
      json(member, "tasks").subjects.find((one: { tasks: { action: string }[] }) =>
        one.tasks.some((task) => task.action === action),
      )?.id;
    await expect.poll(find, { timeout: waitMs }).toBeDefined();
    return find();
  }

  let drafts = 0;
  function cosign(line: string, author: string, ...others: string[]): string {
    const file = `${++drafts}.json`;
    run(author, `${line} -o ${file}`);
    for (const member of [author, ...others]) run(member, `sign ${file} --yes`);
    return json(author, `submit ${file} --yes`).id;
  }

  function certified(line: string): string {
    const { id } = json("provider", `submit ${line}`);
    run("registrar", `submit certify notice ${id}`);
    run("registrar", `submit certify issue ${id} --through 2028-12-31 --holders @provider=1000000 --yes`);
    return id;
  }

  /** Creates a home, and returns the options that describe the organisation. */
  function newHome(name: string, oid: string, kind: string): string {
    const organisation = `--name ${name} --oid ${oid} --kind ${kind}`;
    const chain = Buffer.from(market.chainId).toString("hex");
    run(name, `org init ${organisation}`);
    run(name, `context set --node ${market.url} --chain ${chain} --trust ../../policy.txt --clock scripted`);
    cpSync(path("homes/buyer/aliases.json"), path(`homes/${name}/aliases.json`));
    return organisation;
  }

  function admitHarbourAndGuest() {
    newHome("harbour", harbourOid, "exchange");
    cosign("decide admit homes/harbour/member.json", "exchange-a");
    cosign(`decide bank ${harbourOid} CNY bank`, "exchange-a", "bank");
    const organisation = newHome("guest", guestOid, "buyer");
    const key = json("guest", `key show officer --possession ${guestOid}`);
    run(
      "harbour",
      `submit org register ${organisation} --first-key ${key.key} --possession ${key.possession} --yes`,
    );
    run("guest", "submit key add finance --yes");
  }

  async function sign({ page, press }: Person) {
    await press(/^Review/);
    await confirm(page);
  }

  async function offersDepositToGuest() {
    await host.go("#/deposits/new");
    const option = (oid: string) => host.page.locator(`fieldset option[value='${oid}']`);
    await option(market.oid("buyer")).waitFor({ state: "attached" });
    return (await option(guestOid).count()) > 0;
  }

  beforeAll(async () => {
    market = rehearse("--clock", "scripted", "--time", "2026-06-30T09:00:00+08:00");
    browser = await startBrowser();
    admitHarbourAndGuest();
    cosign("draft clearing join --limit 100.00", "harbour", "bank");
    run("bank", `submit funds-in ${guestOid} --amount 9000.00 --reference T-1 --value-date 2026-06-30 --yes`);
    const asset = certified("asset --title Buses --content policy.txt");
    const product = certified(`product --title Delays --kind index --input ${asset} --process policy.txt`);
    const terms = {
      rounding: "largest_remainder",
      steps: [{ split: { payees: [{ party: "@provider", share_ppm: 1_000_000 }] } }],
    };
    writeFileSync(
      path("terms.json"),
      JSON.stringify({ register: { version: 1, product, currency: "CNY", terms } }),
    );
    const offer = `--agreement ${json("provider", "submit agreement terms.json --yes").id} --offer policy.txt`;
    listing = cosign(
      `draft listing list ${product} --exchange @exchange-a --price 4000.00 --purposes research ${offer}`,
      "provider",
      "exchange-a",
    );
  }, slowMachineMs);
  afterAll(async () => {
    await browser?.close();
    market?.end();
    expect(errors).toEqual([]);
  }, slowMachineMs);

  test("a guest orders once both exchanges have joined, and funds the hold from home", async () => {
    const guest = await signIn("guest");
    await guest.go(`#/listing/${listing}/order`);
    await guest.page.getByText("Ordering requires an account at").waitFor();

    host = await signIn("exchange-a");
    expect(await offersDepositToGuest()).toBe(false);
    await openFromMenu(host.page, "clearing");
    await host.page.getByRole("link", { name: "Join clearing" }).click();
    await host.page.getByLabel(/^Limit/).fill("50,000");
    await sign(host);
    run("bank", `approval give ${await awaitTask("bank", "sign_draft")} --yes`);
    expect(await offersDepositToGuest()).toBe(true);

    await guest.go(`#/listing/${listing}`);
    await guest.page.getByRole("link", { name: "Order", exact: true }).click();
    await sign(guest);
    const order = await awaitTask("provider", "answer_order");
    run("provider", `submit order accept ${order} --yes`);
    const terms = "--acts query --through 2027-12-31 --instalment 4000.00@2026-08-31 --acceptance-days 5";
    cosign(
      `draft contract sign ${order} ${terms} --forum @arbitrator --text policy.txt`,
      "provider",
      "guest",
      "exchange-a",
    );

    const task = `#/tasks/${await awaitTask("guest", "hold")}/hold/1`;
    await guest.go(task);
    await guest.page.getByRole("link", { name: /add funds/i }).click();
    await guest.page.getByRole("link", { name: /^Move.*4,000\.00/ }).click();
    await sign(guest);
    await guest.go(task);
    await sign(guest);

    await guest.go(`#/account/avail/${guestOid}/${market.oid("exchange-a")}/CNY`);
    await guest.page.locator("tr", { hasText: /Move between exchanges.*harbour.*4,000\.00/ }).waitFor();
    run("guest", "statement --account --exchange @exchange-a -o account.html");
    expect(read("account.html")).toContain("move between exchanges");
    expect(verify(read("account.html"), read("policy.txt")).verified).toBe(true);
    await guest.page.context().close();
  });

  test("the bank pays the cycle in the next month, and both month ends add up", async () => {
    await host.go(`#/tasks/${encodeURIComponent(await awaitTask("exchange-a", "cut_cycle"))}/cut_cycle`);
    await sign(host);
    run("exchange-a", "clock advance --by 1d");
    const cycle = await awaitTask("bank", "pay_clearing");
    expect(() => run("guest", `show ${cycle}`)).toThrow("E_NOT_PARTY");

    const bank = await signIn("bank");
    await bank.go("#/security");
    await bank.page
      .locator("tr", { hasText: /clearing payment.*4,000\.00.* from .* to exchange-a/ })
      .waitFor();
    await bank.go("#/clearing");
    await bank.page.locator(".proof-matches").waitFor();
    await bank.page.getByRole("link", { name: "Record payment" }).click();
    await bank.page.getByRole("textbox", { name: /^Bank reference/ }).fill("T-7");
    await sign(bank);
    await bank.go(`#/tasks/${await awaitTask("bank", "receive_clearing")}/receive_clearing/1`);
    await bank.page.getByRole("textbox", { name: /^Bank reference/ }).fill("T-9");
    await sign(bank);
    await bank.go(`#/cycle/${cycle}`);
    await bank.page.locator("tr", { hasText: /4,000\.00.*Complete/ }).waitFor();
    await bank.page.locator(".proof-matches").waitFor();

    run("exchange-a", "clock advance --by 31d");
    const { page, go } = host;
    await go("#/month/2026-06?tab=funds");
    await page.locator("tr", { hasText: /Available to members\s*0\.00/ }).waitFor();
    await page.getByRole("link", { name: "−4,000.00" }).click();
    await page.locator("tr", { hasText: "Awaiting payment" }).waitFor();

    await go("#/month/2026-07");
    await page.getByLabel(/31\sJul/).waitFor();
    const buffer = Buffer.from("Date,Reference,Amount,Balance\n2026-07-01,T-9,4000.00,4000.00\n");
    await page.getByLabel("Bank statement").setInputFiles({ name: "july.csv", mimeType: "text/csv", buffer });
    await page.getByRole("heading", { name: "Reconciled" }).waitFor();

    await go("#/clearing");
    await page.getByRole("link", { name: "Leave clearing" }).click();
    await sign(host);
  });
});
