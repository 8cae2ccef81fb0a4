// Completes tasks on a real node with production deadlines. Each test continues from the state that the previous one left.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { chromiumPath, closePages, slowMachineMs, startBrowser, waitMs } from "../browser.ts";
import { newPerson } from "./people.ts";
import { confirm, signFromInbox } from "./signing.ts";
import {
  acceptOnly,
  attach,
  bankReference,
  completeTask,
  confirmAccountButton,
  enterDeposits,
  openAccountTask,
  openPage,
  openTask,
  recordDeposit,
  review,
} from "./tasks.ts";

let market: Rehearsal;
let browser: Browser;
const complaints: string[] = [];

/** A request from another organisation can name either finance key. */
const keys = ["cdo", "finance", "finance-2", "officer"];
const signIn = async (member: string) =>
  (await newPerson(browser, market, member, (text) => complaints.push(text), { keys })).page;
const run = (member: string, command: string) =>
  market.run(...command.split(" "), "--home", join(market.directory, "homes", member));
const idIn = (output: string, prefix: string) => new RegExp(`${prefix}-[0-9a-z]{26}`).exec(output)?.[0] ?? "";
const submit = (member: string, command: string, prefix = "") =>
  idIn(run(member, `submit ${command} -y`), prefix);
const advance = (duration: string) => run("exchange-a", `clock advance --by ${duration}`);
const seconds = (day: string) => String(Date.parse(`${day}T00:00:00+08:00`) / 1000);

function file(content: string): string {
  const name = crypto.randomUUID();
  writeFileSync(join(market.directory, name), content);
  return name;
}

function cosign(members: [string, ...string[]], command: string, prefix = ""): string {
  const draft = `${crypto.randomUUID()}.json`;
  run(members[0], `${command} -o ${draft}`);
  return idIn(members.map((member) => run(member, `sign ${draft} --submit -y`)).join(), prefix);
}

const apply = (title: string) => submit("provider", `asset --title ${title} --content ${file(title)}`, "as");
const stateOf = (id: string) => JSON.parse(run("regulator", `show ${id} --json`)).fields;
const row = (page: Page, text: RegExp) => page.locator("tr", { hasText: text }).waitFor();

/** Selects a response, and fills in text inputs by label and a file if it has one. */
const respond =
  (name: string, texts: Record<string, string> = {}, attachment?: string) =>
  async (page: Page) => {
    if (name) await page.getByRole("radio", { name }).check();
    for (const [label, text] of Object.entries(texts))
      await page.getByRole("textbox", { name: label }).fill(text);
    if (attachment) await attach(page, attachment);
  };

async function openBatch(page: Page, action: string, count: number): Promise<void> {
  await openPage(page, `#/tasks?action=${action}`);
  await page.getByRole("button", { name: `Select all ${count}` }).click();
  await page.getByRole("link", { name: `Process ${count} selected` }).click();
}

/** Appends subjects to the node's list for a prefix. */
const addSubjects = (page: Page, prefix: string, added: object[]) =>
  page.route(
    (url) => url.searchParams.get("prefix") === prefix,
    async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, json: { subjects: [...(await response.json()).subjects, ...added] } });
    },
  );

async function sign(page: Page): Promise<void> {
  await review(page);
  await confirm(page);
}

function describeChain(name: string, options: string, tests: () => void): void {
  describe.skipIf(!program || !chromiumPath)(
    `${name} (needs chromium and CIRCULA_BIN)`,
    { timeout: slowMachineMs },
    () => {
      beforeAll(async () => {
        market = rehearse(...options.split(" "));
        browser = await startBrowser();
      }, slowMachineMs);
      afterAll(async () => {
        if (browser) await closePages(browser);
        await browser?.close();
        market?.end();
        expect(complaints).toEqual([]);
      }, slowMachineMs);
      tests();
    },
  );
}

describeChain(
  "the to-do list",
  "--profile production --clock scripted --time 2026-06-01T09:00:00+08:00",
  () => {
    let registrar: Page, seller: Page, buyer: Page, exchange: Page, bank: Page, regulator: Page;
    let roads: string, rivers: string, product: string, agreement: string, listing: string, contract: string;
    const placeOrder = () =>
      submit("buyer", `order place ${listing} --purpose traffic-planning --through 2026-11-30`, "or");

    beforeAll(async () => {
      registrar = await signIn("registrar");
      seller = await signIn("provider");
      buyer = await signIn("buyer");
      exchange = await signIn("exchange-a");
      bank = await signIn("bank");
      regulator = await signIn("regulator");
    }, slowMachineMs);

    test("a registrar certifies in batches, and drops an item that the ledger would refuse", async () => {
      roads = apply("Roads");
      rivers = cosign(
        ["provider", "vendor-b"],
        `draft title apply --title Rivers --content ${file("rivers")} --applicants @provider,@vendor-b`,
        "as",
      );
      const rails = apply("Rails");
      await openBatch(registrar, "accept_application", 3);
      await registrar.getByRole("heading", { name: "For all items (3)" }).waitFor();
      submit("registrar", `certify accept ${rails}`);
      await registrar.getByLabel("Accept for examination").check();
      await review(registrar);
      await registrar.locator(".refusal").getByRole("button", { name: "Remove" }).click();
      await registrar.locator(".refusal").waitFor({ state: "detached" });
      await confirm(registrar);
      await registrar.getByRole("link", { name: "Next: Examine the application" }).click();
      await registrar.getByRole("heading", { name: "For all items (2)" }).waitFor();

      await completeTask(registrar, "examine", respond("Refuse", { Note: "Incomplete" }), "Rails");
      await openBatch(registrar, "examine", 2);
      await registrar.getByRole("group", { name: "Item 2" }).getByText("Security grade").waitFor();
      await sign(registrar);
      await openPage(registrar, "#/tasks");
      await row(registrar, /Rivers.*Can be issued from \d+\sJune\s2026/);
      advance("14d");
      await openBatch(registrar, "issue", 2);
      await registrar.getByRole("link", { name: /^To do [1-9]$/ }).waitFor();
      await registrar.locator("input[type=date]").fill("2028-12-31");
      await sign(registrar);
      for (const id of [roads, rivers]) expect(stateOf(id).valid_to_s).toBe(seconds("2029-01-01"));
      await registrar.getByRole("link", { name: `Certificate ${stateOf(rivers).certificate}` }).waitFor();
      await openPage(registrar, "#/records");
      await row(registrar, /Rivers.*31\sDec\s2028\s*certified/i);
      await row(registrar, /Rails.*refused/i);
    });

    test("objections and requests are answered", async () => {
      const object = (ground: string) =>
        submit(
          "buyer",
          `objection open ${rivers} --ground ${ground} --note Ours --evidence ${file(ground)}`,
          "ob",
        );
      const first = object("ownership");
      await completeTask(seller, "reply_objection", respond("", { Note: "We collected it" }));
      await completeTask(registrar, "decide_objection", async (page) => {
        await page.getByText("We collected it").waitFor();
        await respond("Uphold", { Reason: "No evidence" }, "discarded.txt")(page);
        await respond("Reject")(page);
      });
      expect(stateOf(first).status).toBe("rejected");
      expect(stateOf(first).document?.digest).toBeFalsy();
      const second = object("source");
      await completeTask(
        registrar,
        "decide_objection",
        respond("Uphold", { Reason: "Court ruling" }, "ruling.txt"),
      );
      expect(stateOf(second).status).toBe("upheld");

      submit("provider", `title deregister ${roads} --reason Obsolete`);
      await completeTask(registrar, "answer_request", async (page) => {
        await page.getByText("Obsolete").waitFor();
        await respond("Refuse", { Reason: "Still in use" })(page);
      });
      submit("provider", `title change ${roads} --title Highways`);
      await completeTask(registrar, "answer_request", respond("Approve"));
      expect(stateOf(roads)).toMatchObject({ status: "certified", description: { title: "Highways" } });
      await openPage(registrar, "#/records?tab=objections");
      await row(registrar, /Rivers.*upheld/i);
    });

    test("a contract that is collecting signatures is marked, and cannot be drafted twice", async () => {
      product = submit(
        "provider",
        `product --title Index --kind index --input ${roads} --process ${file("process")}`,
        "pd",
      );
      submit("registrar", `certify notice ${product}`);
      advance("14d");
      cosign(
        ["registrar", "provider"],
        `draft certify issue ${product} --through 2028-12-30 --holders @provider=600000,@vendor-b=400000`,
      );
      const terms = {
        rounding: "largest_remainder",
        steps: [{ split: { payees: [{ party: "@provider", share_ppm: 1_000_000 }] } }],
      };
      agreement = submit(
        "provider",
        `agreement ${file(JSON.stringify({ register: { version: 1, product, currency: "CNY", terms } }))}`,
        "ag",
      );
      listing = cosign(
        ["provider", "exchange-a"],
        `draft listing list ${product} --exchange @exchange-a --agreement ${agreement} --price 1000.00 --offer ${file("offer")}`,
        "ls",
      );
      await openPage(seller, "#/records");
      await row(seller, /^Index1/);
      const rejected = placeOrder();
      const minorityHolder = await signIn("vendor-b");
      await completeTask(minorityHolder, "answer_order", respond("Reject", { Reason: "Sold out" }));
      await signFromInbox(seller);
      expect(stateOf(rejected).status).toBe("rejected");

      const order = placeOrder();
      await completeTask(seller, "answer_order", acceptOnly);
      await seller.getByRole("link", { name: "Next: Sign the contract" }).waitFor();
      await completeTask(seller, "sign_contract", async (page) => {
        await attach(page, "contract.txt");
        await page.getByRole("button", { name: /^Add.*Milestones/ }).click();
        for (const [index, amount] of ["600", "400"].entries()) {
          const milestone = page.locator("fieldset.field-group").nth(index);
          await milestone.getByLabel("Amount").fill(amount);
          await milestone.locator("input[type=date]").fill(`2026-07-2${index}`);
        }
      });
      await openPage(seller, `#/tasks/${order}/sign_contract`);
      await seller.getByText("Already sent for signature").waitFor();
      await seller.getByRole("heading", { name: "Summary" }).waitFor();
      expect(await seller.locator("main form").count()).toBe(0);
      await openPage(buyer, "#/tasks");
      await row(buyer, /Sign the contract\s*Ready to sign/);
      await buyer.locator("td a[href^='#/inbox/']").click();
      await confirm(buyer);
      await signFromInbox(exchange);
      contract = stateOf(order).contract;
      expect(stateOf(contract).milestones).toMatchObject([
        { amount_minor: "60000", due_s: seconds("2026-07-21") },
        { amount_minor: "40000" },
      ]);
    });

    test("the buyer sees its shortfall until the deposits are recorded", async () => {
      const oid = market.oid("buyer");
      // A second exchange, with enough members to need a filter.
      const other = market.oid("regulator");
      await addSubjects(bank, "bank/", [{ id: `${other}/CNY`, fields: { bank: market.oid("bank") } }]);
      await addSubjects(
        bank,
        "org/",
        Array.from({ length: 20 }, (_, index) => ({
          id: `B${index}`,
          fields: { admitted_by: other, kinds: ["department"], profile: { name: `Bureau ${index}` } },
        })),
      );
      await enterDeposits(bank, [
        { oid, amount: "300", reference: "D-1" },
        { oid, amount: "250.50", reference: "d-1 " },
      ]);
      await bank.getByText("Same as deposit 1.").waitFor();
      await bank.getByLabel(bankReference).first().fill("D-2");
      await bank.getByText("Same as deposit 1.").waitFor({ state: "detached" });

      const selector = bank.getByLabel("Exchange", { exact: true });
      const member = bank.getByLabel("Member", { exact: true }).first();
      const bureau = member.locator("option[value=B7]");
      await selector.selectOption(`${other}-CNY`);
      await bureau.waitFor({ state: "attached" });
      expect(await member.locator("optgroup").first().getAttribute("label")).toBe("Buyers and sellers");
      const filter = bank.getByLabel("Filter by name or credit code").first();
      await filter.fill("bureau 7");
      await bank.getByRole("button", { name: "Bureau 7" }).click();
      expect(await member.inputValue()).toBe("B7");
      await filter.fill(oid.toLowerCase());
      await expect.poll(() => member.inputValue()).toBe(oid);
      await filter.press("Enter");
      await selector.selectOption(`${market.oid("exchange-a")}-CNY`);
      await bureau.waitFor({ state: "detached" });

      // Another account starts an empty form.
      await enterDeposits(bank, [
        { oid, amount: "300", reference: "D-2" },
        { oid, amount: "250.50", reference: "d-1 " },
      ]);
      await bank.getByText("Bank reference, as you entered it: D-2").waitFor();
      await bank.locator(".facts", { hasText: /Total550\.50\sCNY/ }).waitFor();
      expect(await selector.count()).toBe(0);
      await bank.unrouteAll({ behavior: "wait" });
      await confirm(bank);
      await openTask(buyer, "hold");
      await buyer.getByText(/Your balance at this exchange is 49\.50\sCNY too low/).waitFor();
      await buyer.getByText(/available at .*exchange-a/i).waitFor();
      await buyer.getByRole("link", { name: "Add funds" }).click();
      await buyer.getByText("Transfer at least 49.50 CNY").waitFor();
      await recordDeposit(exchange, { oid, amount: "49.50", reference: "D-3" });
      await signFromInbox(bank);
      await openPage(exchange, "#/deposits");
      await row(exchange, /buyer.*49\.50\s*Credited/i);
      await exchange.getByLabel("Find by reference").fill("D-3");
      await exchange.keyboard.press("Enter");
      await expect
        .poll(() => exchange.locator("main tbody tr").allInnerTexts(), { timeout: waitMs })
        .toEqual([expect.stringContaining("49.50")]);
      await openPage(bank, "#/deposits");
      const correction = await bank.locator("a[href^='#/deposits/correct/']").first().getAttribute("href");
      const [tasks] = await Promise.all([
        exchange.waitForResponse(/\/v1\/tasks\?of=deposit/),
        openPage(exchange, `#/object/deposit/${correction?.split(/[/?]/)[3]}`),
      ]);
      expect(tasks.status()).toBe(200);
      await completeTask(buyer, "hold");
      await openPage(buyer, "#/balance");
      await buyer.getByRole("link", { name: "600.00" }).click();
      await row(buyer, /Index.*Funded.*600\.00/);
      expect(await buyer.locator("main tbody tr").count()).toBe(1);
    });

    test("a large deposit that the exchange enters goes to two of the bank's finance keys", async () => {
      await recordDeposit(exchange, { oid: market.oid("buyer"), amount: "1,000,000.01", reference: "D-4" });
      const id = idIn(run("bank", "tasks --json"), "ap");
      run("bank", `approval give ${id} -y`);
      expect(stateOf(id).status).toBe("executed");
    });

    test("a delivery is rejected, repeated and settled, and the unfunded milestone is terminated", async () => {
      await completeTask(seller, "deliver");
      await seller.getByRole("link", { name: "Next: Finish the delivery" }).click();
      await seller.getByRole("heading", { level: 1, name: "Finish the delivery" }).waitFor();
      await attach(seller, "delivery.csv");
      expect(await seller.getByRole("radio").count()).toBe(0);
      await sign(seller);
      await seller.getByText(/Next: Accept or reject the delivery\s*Waiting for .*buyer/i).waitFor();
      await openTask(buyer, "accept");
      await buyer.getByText("does not affect the payment").waitFor();
      const received = buyer.getByLabel("Check the received file");
      await received.setInputFiles(join(market.directory, file("other.csv")));
      await buyer.getByText("This file differs").waitFor();
      await review(buyer);
      await buyer.getByText(/This file differs.* Acceptance is final/).waitFor();
      await buyer.getByRole("button", { name: "Back", exact: true }).click();
      await received.setInputFiles(join(market.directory, file("delivery.csv")));
      await buyer.getByText("This file matches").waitFor();
      await completeTask(buyer, "accept", respond("Reject", {}, "defects.txt"));
      await completeTask(
        seller,
        "deliver_again",
        respond("API", { "Access address": "https://example.com/index" }),
      );
      await completeTask(buyer, "accept", async (page) => {
        await page.getByLabel("Check the received address").fill("https://example.com/other");
        await page.getByText("This address differs").waitFor();
        await page.getByLabel("Check the received address").fill("https://example.com/index");
        await page.getByText("This address matches").waitFor();
      });
      await openTask(exchange, "settle");
      await exchange.getByText("the seller's invoice to the buyer").waitFor();
      await exchange.getByRole("link", { name: "View the agreed shares" }).click();
      await exchange.getByText("100%").first().waitFor();
      await completeTask(exchange, "settle");
      advance("28d");
      await openPage(seller, "#/tasks");
      await seller.locator(`main a[href='#/deal/${contract}/cancel']`).click();
      await confirm(seller);
      expect(stateOf(contract).milestones).toMatchObject([{ status: "settled" }, { status: "terminated" }]);
    });

    test("both parties report the payment of a deal outside the exchange", async () => {
      const report = {
        ...{
          seller: "@provider",
          buyer: "@buyer",
          product,
          agreement,
          agreement_version: 1,
          currency: "CNY",
          total_minor: 5000,
        },
        signed_at_s: seconds("2026-07-20"),
        milestones: [{ n: 1, amount_minor: 5000, trigger: "delivery" }],
        text: { suite: 1, digest: "ab".repeat(32) },
      };
      const id = cosign(["provider", "buyer"], `draft contract ${file(JSON.stringify({ report }))}`, "ct");
      await completeTask(seller, "report", respond("", {}, "paid.txt"));
      await signFromInbox(buyer);
      expect(stateOf(id).status).toBe("settled");
    });

    test("a free deal gets a contract", async () => {
      submit("provider", `listing delist ${listing}`);
      listing = cosign(
        ["provider", "exchange-a"],
        `draft listing list ${product} --exchange @exchange-a --agreement ${agreement} --offer ${file("free")}`,
        "ls",
      );
      const order = placeOrder();
      submit("provider", `order accept ${order}`);
      await completeTask(buyer, "sign_contract");
      for (const party of [seller, exchange]) await signFromInbox(party);
      expect(stateOf(order)).toMatchObject({ status: "contracted", total_minor: "0" });
    });

    test("the bank checks a registered account from its task", async () => {
      const details = file("6222 4711");
      submit(
        "merchant",
        `payout-account register --exchange @exchange-a --details ${details} --bank ICBC --last-four 4711`,
      );
      await openAccountTask(bank);
      const choose = (name: string) =>
        bank
          .locator("main [type=file]")
          .setInputFiles([name, `${details}.salt`].map((one) => join(market.directory, one)));
      await choose(file("6223 4711"));
      await bank.getByText("These details do not match the registration.").waitFor();
      expect(await confirmAccountButton(bank).count()).toBe(0);
      await choose(details);
      await confirmAccountButton(bank).click();
      await confirm(bank);
      expect(run("bank", "tasks --json")).not.toContain("confirm_account");
    });

    test("the bank confirms payouts in a batch, and records returns", async () => {
      submit("provider", "payout order --amount 100.00 --account OperatingAccount62224711");
      for (const amount of ["200.00", "50.00"])
        submit("provider", `payout order --amount ${amount} --account main`);
      advance("7d"); // a seller's first payout waits
      await completeTask(bank, "pay", respond("returned", { "Bank reference": "R-1" }), "50.00");
      await openBatch(bank, "pay", 2);
      for (const [amount, account] of [
        ["100.00", "OPERATING ACCOUNT 62224711"],
        ["200.00", "main"],
      ] as const) {
        const item = bank.locator("fieldset.card", { hasText: amount });
        await item.getByLabel("Account on file").fill("6222 0000");
        await item.getByText("Does not match the request.").waitFor();
        await item.getByLabel("Account on file").fill(account);
        await item.getByText("Matches", { exact: true }).waitFor();
        await item.getByLabel(bankReference).fill("P-1");
      }
      await review(bank);
      await bank.getByText("Same as item 1.").waitFor();
      await bank.getByLabel(bankReference).last().fill("P-2");
      await bank.getByLabel("Account on file").last().fill("6222 0000");
      await review(bank);
      await bank.getByText("Bank reference, as you entered it: P-2").waitFor();
      await bank.locator(".banner", { hasText: "Item 2" }).getByText("Does not match the request.").waitFor();
      await confirm(bank);
      await openPage(bank, "#/payouts");
      await bank.locator("tr", { hasText: "200.00" }).getByRole("link", { name: "Record return" }).click();
      await bank.getByLabel(bankReference).fill("R-2");
      await sign(bank);
      await openPage(seller, "#/payouts");
      await seller.locator(".key-figures", { hasText: /Paid to date100\.00.*Returned250\.00/ }).waitFor();
    });

    test("a clerk approves 42 price changes at once, and an outdated one fails alone", async () => {
      const certify = (owner: string, ids: string[]) => {
        for (const id of ids) submit("registrar", `certify notice ${id}`);
        advance("14d");
        for (const id of ids)
          submit("registrar", `certify issue ${id} --through 2028-12-30 --holders @${owner}=1000000`);
        return ids;
      };
      // An organisation can have only 32 open requests.
      const offers = [["provider", 22] as const, ["vendor-b", 21] as const].flatMap(([owner, length]) => {
        const asset = certify(owner, [submit(owner, `asset --title Rain --content ${file(owner)}`, "as")]);
        const options = `--kind index --input ${asset} --process ${file("rain")}`;
        const products = Array.from({ length }, (_, at) =>
          submit(owner, `product --title Rain${at} ${options}`, "pd"),
        );
        const terms = {
          rounding: "largest_remainder",
          steps: [{ split: { payees: [{ party: `@${owner}`, share_ppm: 1_000_000 }] } }],
        };
        return certify(owner, products).map((id) => {
          const register = { version: 1, product: id, currency: "CNY", terms };
          const split = submit(owner, `agreement ${file(JSON.stringify({ register }))}`, "ag");
          const offer = `--exchange @exchange-a --agreement ${split} --offer ${file(id)} --price 100.00`;
          return { owner, id: cosign([owner, "exchange-a"], `draft listing list ${id} ${offer}`, "ls") };
        });
      });
      for (const [at, { owner, id }] of offers.entries()) {
        run(owner, `draft listing price ${id} --price ${at > 0 ? "110.00" : "150.00"} -o price-${at}.json`);
        run(owner, `approval ask price-${at}.json -y`);
      }
      const listings = offers.map(({ id }) => id);
      await openPage(exchange, "#/tasks");
      await exchange.getByRole("link", { name: "Approve listing changes" }).click();
      await exchange.getByRole("table", { name: "42 of 43 selected" }).waitFor();
      expect(await exchange.locator("tbody tr").first().textContent()).toMatch(/Rain0.*100\.00.*150\.00/);
      await exchange.setViewportSize({ width: 390, height: 844 });
      expect(await exchange.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
      submit("provider", `listing delist ${listings[1]}`);
      await exchange.locator(".confirmation .primary").click();
      await exchange.locator("[data-result=partial]").waitFor();
      expect(await exchange.locator(".records > li").first().locator(".refusal").count()).toBe(1);
      const prices = listings.map((id) => stateOf(id).price_minor);
      expect(prices).toEqual(["10000", "10000", ...Array(41).fill("11000")]);
    });

    test("a proposal is vetoed, and another is approved and later enacted", async () => {
      const currency = cosign(["exchange-a"], "decide currency XTS --decimals 2", "rs");
      await completeTask(regulator, "object", async (page) => {
        await page.getByText("XTS").first().waitFor();
        await respond("Veto", { Reason: "Not a currency" })(page);
      });
      expect(stateOf(currency).status).toBe("vetoed");
      // The shorter stop prevents the longer one from being enacted automatically.
      const stop = cosign(["exchange-a"], "decide stop HOLD --for 12h --signer @exchange-a", "rs");
      cosign(["exchange-a", "regulator"], "decide stop HOLD --for 1h");
      await completeTask(regulator, "object", respond("Vote in favour"));
      advance("2h");
      await completeTask(exchange, "enact");
      expect(stateOf(stop).status).toBe("enacted");
    });

    test("a new settlement bank takes over a payout", async () => {
      const id = submit("provider", "payout order --amount 10.00 --account main", "po");
      cosign(["exchange-a"], "decide standing @arbitrator --kind arbitrator,bank");
      advance("3d");
      cosign(["exchange-a", "arbitrator"], "decide bank @exchange-a CNY @arbitrator");
      advance("3d");
      advance("1h"); // the appointment takes effect after the block that enacts it
      // The node reports this task only for a payout that predates rules 3, although the record is valid for any.
      const subjects = [
        {
          subject: `payout/${id}`,
          kind: "payout",
          id,
          fields: stateOf(id),
          tasks: [{ action: "take_over", actors: [] }],
        },
      ];
      const successor = await signIn("arbitrator");
      await successor.route("**/v1/tasks?*", (route) => route.fulfill({ json: { subjects } }));
      await completeTask(successor, "take_over", (page) =>
        page.locator("main select").selectOption(market.oid("bank")),
      );
      await signFromInbox(bank);
      expect(run("arbitrator", "tasks --json")).toContain(id);
    });
  },
);

describeChain(
  "the to-do list under rules 1",
  "--rules 1 --profile production --clock scripted --time 2026-06-01",
  () => {
    test("the bank records and lists a deposit", async () => {
      const bank = await signIn("bank");
      await recordDeposit(bank, { oid: market.oid("buyer"), amount: "75", reference: "D-1" });
      await bank.getByRole("link", { name: "View deposits" }).click();
      await row(bank, /75\.00\s*Credited/);
    });

    test("a registrar certifies an asset, and revokes a recovery key", async () => {
      const id = apply("Roads");
      const registrar = await signIn("registrar");
      await completeTask(registrar, "examine");
      advance("14d");
      await completeTask(registrar, "issue");
      expect(stateOf(id).status).toBe("certified");

      run("exchange-a", "key new recovery");
      const second = /\b[0-9a-f]{64}\b/.exec(run("exchange-a", "key new second"))?.[0];
      submit("exchange-a", "key add second");
      const shown = run("exchange-a", `key show recovery --possession ${market.oid("registrar")}`);
      const [key, possession] = [64, 128].map(
        (length) => new RegExp(`\\b[0-9a-f]{${length}}\\b`).exec(shown)?.[0],
      );
      submit(
        "exchange-a",
        `key recover @registrar --public-key ${key} --possession ${possession} --key officer --signer ${second}`,
      );
      await expect
        .poll(() => run("registrar", "tasks --json"), { timeout: waitMs })
        .toContain("review_recovery");
      await completeTask(registrar, "review_recovery", respond("", { Reason: "Not requested" }));
      expect(Number(stateOf(`key/${key}`).revoked_at_s)).toBeGreaterThan(0);
    });
  },
);
