import { expect, test } from "vitest";
import { nodes, status, subject } from "./answers.ts";
import { barriers, describePages, waitMs } from "./browser.ts";
import { expectRows } from "./rows.ts";

const payee = "919900000000000106";
const exchange = "919900000000000018";
const place = `${payee}@${exchange}/CNY`;
const orderedAtS = Number(status.ledger_time_ms) / 1000 - 3600;

/** The payee has 9,800 CNY available, and requested 100 CNY an hour ago. */
const answers = {
  "/v1/status": { ...status, rules: { in_force: 4 } },
  "/v1/nodes": nodes,
  "/v1/clock": { ledger_time_ms: status.ledger_time_ms, clock: "wall" },
  "/v1/whoami": { oid: payee, name: "Harbour Data", kinds: ["provider"], reads: "own" },
  [`/v1/subjects/org/${exchange}`]: subject(`org/${exchange}`, {
    kinds: ["exchange"],
    profile: { name: "Harbour Exchange" },
  }),
  [`/v1/subjects/org/${payee}`]: subject(`org/${payee}`, { kinds: ["provider"] }),
  [`/v1/subjects/account/avail/${place}`]: subject(`account/avail/${place}`, { balance_minor: "980000" }),
  [`/v1/subjects/payout_accounts/${place}`]: subject(`payout_accounts/${place}`, {
    accounts: ["confirmed", "withdrawn", "registered"].map((state, at) => ({
      account: { suite: 1, salted: true, digest: "ab".repeat(32) },
      ...{ bank_name: "ICBC", last_four: `471${at}`, status: state, counts_from_s: "0" },
    })),
  }),
  "/v1/related": (query: URLSearchParams) => ({
    subjects: [],
    next: query.get("kind") === "payout" ? "/v1/related?cursor=2" : undefined,
  }),
  "/v1/related?cursor=2": {
    subjects: [
      subject("payout/00", {
        ...{ payee, exchange, currency: "CNY", amount_minor: "10000" },
        ordered_at_s: String(orderedAtS),
      }),
    ],
  },
};

describePages("a payout", (pages) => {
  const open = (given: object = {}, language: "en" | "zh" = "en", at = `${exchange}/CNY`) =>
    pages.open(`#/sign-in/abc?next=%23/payout/${at}`, { ...answers, ...given }, { language, width: 390 });

  test("is limited to the balance, and warns about a duplicate", async () => {
    const page = await open();
    await page.locator(".facts", { hasText: /Available balance9,800\.00\sCNY/ }).waitFor();
    const amount = page.getByLabel("Amount");
    expect(await amount.inputValue()).toBe("9800.00");
    await amount.fill("9800.01");
    await page.getByText(/no more than your available balance of 9,800\.00\sCNY/).waitFor();
    await amount.fill("1,5");
    await page.getByRole("button", { name: "Review" }).click();
    await page.getByText("such as 12500").waitFor();
    await amount.fill("0");
    await page.getByText("greater than zero").waitFor();
    await amount.fill("300万");
    await page.getByText("Enter the amount in digits").waitFor();
    await amount.fill("100.00");
    await page.getByText("A second request is paid separately.").waitFor();
    expect(await barriers(page)).toEqual([]);
  });

  const other = "91990000000000002B";
  const openAt = (at: string, given: object = {}) =>
    pages.open(`#/sign-in/abc?next=${encodeURIComponent(at)}`, {
      ...answers,
      "/v1/subjects/config/chain": subject("config/chain", {}),
      "/v1/related": (query: URLSearchParams) => ({
        subjects: query.get("kind") === "account" ? [answers[`/v1/subjects/account/avail/${place}`]] : [],
      }),
      "/v1/subjects": {
        subjects: [exchange, other].map((oid) => subject(`org/${oid}`, { kinds: ["exchange"] })),
      },
      ...given,
    });

  test("lists the registered bank accounts with their status", async () => {
    const accounts = [
      { status: "registered" },
      { status: "confirmed", counts_from_s: String(orderedAtS + 86_400) },
      { status: "confirmed", counts_from_s: String(orderedAtS) },
      { status: "withdrawn" },
    ].map((state, at) => ({ ...state, bank_name: "ICBC", last_four: `471${at}` }));
    const key = `payout_accounts/${place}`;
    const page = await openAt("#/payouts", { [`/v1/subjects/${key}`]: subject(key, { accounts }) });
    await expectRows(page, "Registered bank accounts", [
      /4710.*Awaiting/,
      /4711.*Usable from/,
      /4712.*Usable ?Remove$/,
    ]);
  });

  test("registering an account asks for one of the payee's exchanges, and names its salt", async () => {
    const page = await openAt("#/new/payout-account%20register");
    const choice = page.getByLabel("Exchange", { exact: true });
    await choice.selectOption(exchange);
    expect(await choice.innerText()).not.toContain(other);
    const saving = page.waitForEvent("download");
    await page.getByRole("button", { name: "Create and download" }).click();
    expect((await saving).suggestedFilename()).toMatch(/^bank-account-[\dT-]+\.salt$/);
  });

  test("registering an account defaults to the home exchange", async () => {
    const org = subject(`org/${payee}`, { kinds: ["provider"], admitted_by: other });
    const page = await openAt("#/new/payout-account%20register", { [`/v1/subjects/org/${payee}`]: org });
    await expect
      .poll(() => page.getByLabel("Exchange", { exact: true }).inputValue(), { timeout: waitMs })
      .toBe(other);
    expect(await page.getByLabel("Currency").inputValue()).toBe("CNY");
    expect(await page.getByLabel("Currency").isVisible()).toBe(false);
  });

  test("requires an exchange", async () => {
    for (const stranger of [payee, "as-03wxssnpcghxb43v612pr63wrm"]) {
      const page = await open({}, "en", stranger);
      await page.getByText("The exchange in this link does not exist").waitFor();
      await page.getByText(stranger).first().waitFor();
      expect(await barriers(page)).toEqual([]);
    }
  });

  test("offers a choice between the payee's own accounts that have funds", async () => {
    const account = (key: string, balance_minor: string) =>
      subject(`account/avail/${key}`, { balance_minor });
    const subjects = [
      account(place, "980000"),
      account(`${payee}@${exchange}/USD`, "100"),
      account(`${payee}@${exchange}/EUR`, "0"),
      account(`${exchange}@${exchange}/CNY`, "100"),
    ];
    const related = (query: URLSearchParams) => ({
      subjects: query.get("kind")?.includes("account") ? subjects : [],
    });
    const page = await open({ "/v1/related": related }, "en", "");
    const choices = page.getByRole("link", { name: "Choose" });
    await choices.first().waitFor();
    expect(await choices.count()).toBe(2);
    await choices.first().click();
    expect(await page.getByLabel("Amount").inputValue()).toBe("9800.00");
  });

  test("goes only to an account that the bank has confirmed", async () => {
    const page = await open({}, "zh");
    const choices = page.getByLabel("银行账户").locator("option");
    await choices.getByText("ICBC 4710").waitFor({ state: "attached" });
    expect(await choices.allInnerTexts()).toEqual(["ICBC 4710"]);
    expect(await barriers(page)).toEqual([]);
  });
});
