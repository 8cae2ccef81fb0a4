import { readFileSync } from "node:fs";
import { referenceDigest, toHex } from "circula";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { nodes, nodesWithOneAway, status, subject } from "./answers.ts";
import { barriers, describePages, type View } from "./browser.ts";
import { downloaded, keyFigure } from "./figures.ts";

/** What a node has answered an exchange that closes April on 4 May 2026, when what was open has been settled and paid. */
const recorded = JSON.parse(readFileSync(new URL("recorded/month.json", import.meta.url), "utf8"));
const history = "/v1/history/account/bank/919900000000000018@919900000000000018/CNY";
const ids = { deposit: `de-${"0".repeat(26)}`, payout: `po-${"0".repeat(26)}` };
const movement = (kind: keyof typeof ids, day: string, amount_minor: string, reference: string) => ({
  kind,
  id: ids[kind],
  amount_minor,
  value_date: day,
  posting_date: "2026-05-03",
  bank_reference: toHex(referenceDigest(reference).digest),
});
const answers = {
  ...recorded,
  // For whatever period a statement covers.
  [history]: recorded[`${history}?limit=1000&from=2026-04-17&to=2026-05-04`],
  [`${history}?to=2026-03-27&order=desc&limit=1`]: { rows: [] },
  [history.replace("history", "movements")]: {
    rows: [
      movement("deposit", "2026-04-22", "30000000", "T-1"),
      movement("payout", "2026-04-24", "-100000", "T-2"),
    ],
  },
  [`/v1/subjects/deposit/${ids.deposit}`]: subject("deposit/0", { oid: "91990000000000008X" }),
  "/v1/subjects/org/919900000000000018": subject("org/919900000000000018", {
    profile: { name: "Coast Exchange" },
  }),
  "/v1/related?to=org%2F919900000000000018&kind=approval&limit=1000&open=1": { subjects: [] },
  "/v1/status": status,
  "/v1/nodes": nodes,
};

describePages("month's end", (pages) => {
  const open = (view: View = {}, node: Readonly<Record<string, unknown>> = answers) =>
    pages.open("#/sign-in/abc?next=%23/month", node, view);
  const follow = (page: Page, name: string) => page.getByRole("link", { name, exact: true }).click();
  const verdict = (page: Page, name: string) => page.getByRole("heading", { name, exact: true }).waitFor();
  const drop = (page: Page, name: string, text: string) =>
    page
      .getByLabel(/Bank statement|银行对账单/)
      .setInputFiles({ name, mimeType: "", buffer: Buffer.from(text) });

  test("says what is open and what the bank should have, and proves it", async () => {
    const page = await open();
    await keyFigure(page, "Expected bank balance", "299,000.00");
    await keyFigure(page, "Awaiting settlement", "1");
    await keyFigure(page, "Payouts in transit", "1");
    // A printout contains every tab.
    await page.emulateMedia({ media: "print" });
    await page.getByText("Ledger data matches its proof").waitFor();
    // Of `circula market` at that time: 5 holds of 10,000 and one of 4,000.
    expect(await page.getByRole("row", { name: /^Held/ }).innerText()).toContain("54,000.00");
    await page.getByRole("row", { name: /Settled on 4 May 2026/ }).waitFor();
    await page.getByRole("row", { name: /Paid on 4 May 2026/ }).waitFor();
    expect(await barriers(page)).toEqual([]);
  });

  test("says that nothing is left to do", async () => {
    const all = (kind: string) => `/v1/related?to=org/919900000000000018&kind=${kind}&limit=200`;
    const none = { subjects: [] };
    const page = await open({}, { ...answers, [all("contract")]: none, [all("payout")]: none });
    await follow(page, "Open items");
    await page.getByText("All accepted deliveries are settled").waitFor();
    await page.getByText("No payouts in transit").waitFor();
  });

  test("opens what the bank's account consists of, down to each movement", async () => {
    const movements = `${history}?limit=1000&from=2026-04-01&to=2026-05-01`;
    const page = await open(
      {},
      {
        ...answers,
        [`${history}?to=2026-04-01&order=desc&limit=1`]: { rows: [] },
        [movements]: answers[history],
      },
    );
    await follow(page, "Balance breakdown");
    await page.getByRole("row", { name: /^Held/ }).getByRole("link").click();
    const holds = page.getByRole("table", { name: "Held for contracts" });
    await holds.getByRole("row", { name: /^Total 54,000.00/ }).waitFor();
    // 5 holds of 10,000, one of 4,000, the headings and the total.
    expect(await holds.getByRole("row").count()).toBe(8);
    await follow(page, "View movements");
    await keyFigure(page, "Closing balance", "299,000.00");
    await page.getByRole("row", { name: /Deposit .*300,000.00 300,000.00/ }).waitFor();
    expect(await barriers(page)).toEqual([]);
  });

  test("adds nothing up from a list that is too long to be read", async () => {
    const holds = "/v1/related?to=org/919900000000000018&kind=hold&limit=1000&open=1";
    const page = await open({}, { ...answers, [holds]: { ...recorded[holds], next: holds } });
    await keyFigure(page, "Expected bank balance", "299,000.00");
    await keyFigure(page, "Awaiting settlement", "—");
    await follow(page, "Balance breakdown");
    await page.locator(".empty-state", { hasText: "Too many items" }).waitFor();
    await page.getByText("A list is too long to load in full").waitFor();
    expect(await page.getByRole("row", { name: /^Held/ }).count()).toBe(0);
    await follow(page, "Open items");
    await page.getByRole("row", { name: /Settled on 4 May 2026/ }).waitFor();
  });

  test("finds the line that the ledger does not have, in a statement that stays here", async () => {
    const page = await open();
    await drop(
      page,
      "april.csv",
      "Date,Reference,Amount,Balance\n2026-04-22,t – 1,300000.00,300000.00\n" +
        "2026-04-24,T-2,-1000.00,299000.00\n2026-04-28,FEE-9,-12.50,298987.50\n",
    );
    await page.getByText("The bank balance is 12.50 CNY lower").waitFor();
    await page.getByText("2 lines match, 1 missing.").waitFor();
    await page.getByRole("row", { name: /^missing in the ledger .*FEE-9.*−12.50/ }).waitFor();
    const report = await downloaded(page.getByRole("button", { name: "Download result" }));
    expect(report).toContain("Result,Differences found");
    expect(report).toContain("Closing balance,298987.50,299000.00,-12.50");
    expect(report).toContain("missing in the ledger,2026-04-28,FEE-9,-12.50,");
    expect(report).toContain("Exchange name,Coast Exchange");
    await page.getByText("stores no result and does not lock the month").waitFor();
    expect(await page.locator(".stepper .done").allInnerTexts()).toEqual(["Add the bank statement"]);

    await drop(
      page,
      "april.csv",
      "Date,Amount,Balance\n2026-04-22,300000.00,300000.00\n2026-04-24,-1000.00,299000.00\n",
    );
    await verdict(page, "Reconciled");
    await page.getByText("2 lines match.").waitFor();
    await page.getByText("matched by amount and date: 2.").waitFor();
    expect(await downloaded(page.getByRole("button", { name: "Download result" }))).not.toContain(
      "reference differs",
    );
    await drop(page, "april.csv", "Date,Amount\n2026-04-24,-1000.00\n");
    await page.getByText("1 line matches, 1 missing.").waitFor();
    const deposit = page
      .getByRole("row", { name: /^missing at the bank .*buyer/ })
      .getByRole("link", { name: "View deposit" });
    expect(await deposit.getAttribute("href")).toBe(`#/object/deposit/${ids.deposit}`);

    await drop(page, "april.pdf", "%PDF-1.7");
    await page.getByText("“april.pdf” cannot be read: this is a file in PDF format").waitFor();
    expect(await page.getByText(/lines match|The bank balance is|Differences found/).count()).toBe(0);
    expect(await barriers(page)).toEqual([]);
  });

  test("asks for unknown columns, compares the whole month, and reuses the answers as a profile", async () => {
    const page = await open();
    const file = "Tag;Reference;Amount\n22.4.2026;T-1;300.000,00\n";
    await drop(page, "april.csv", file);
    await page.getByText("Set “Columns” below").waitFor();
    await page.getByLabel("Date", { exact: true }).fill("Tag");
    await page.keyboard.press("Tab");
    await page.getByText("Period compared: 1 Apr 2026 to 30 Apr 2026.").waitFor();
    await page.getByRole("row", { name: /^missing at the bank .*−1,000.00/ }).waitFor();
    expect(await barriers(page)).toEqual([]);

    const saved = page.waitForEvent("download");
    await page.getByRole("button", { name: "Save as a profile" }).click();
    const profile = await (await saved).path();
    expect(JSON.parse(readFileSync(profile, "utf8"))).toEqual({ columns: { date: "Tag" } });
    await page.reload();
    await drop(page, "april.csv", file);
    await page.getByLabel("Load a profile").setInputFiles(profile);
    await page.getByText("1 line matches, 1 missing.").waitFor();
  });

  const april = "Date,Reference,Amount\n2026-04-22,T-1,300000.00\n2026-04-24,T-2,-1000.00\n";

  test("is reconciled only when both the lines and the closing balance match", async () => {
    const page = await open();
    const enter = async (amount: string) => {
      await page.getByLabel("Bank balance on").fill(amount);
      await page.keyboard.press("Enter");
    };
    await enter("much");
    await page.getByText("Enter an amount such as").waitFor();
    await enter("299,000.00");
    await page.getByText("Add the bank statement to compare each line.").waitFor();
    await drop(page, "april.csv", april);
    await verdict(page, "Closing balance required");
    await enter("299000.01");
    await verdict(page, "Differences found");
    await enter("299000");
    await verdict(page, "Reconciled");
    expect(await downloaded(page.getByRole("button", { name: "Download result" }))).toContain(
      "Result,Reconciled",
    );
    expect(await barriers(page)).toEqual([]);
  });

  test.each([
    ["T-1,300000.00,300005.00", "299005.00", "Differences found", "The opening balances differ."],
    ["T-1,300000.00,300000.00", "298000.00", "Differences found", "do not follow from its lines"],
    [
      "T-9,300000.00,300000.00",
      "299000.00",
      "Reconciled",
      "2 lines match. Matched by amount and date, with a different reference: 1.",
    ],
  ])(
    "judges a file with the deposit %s and the closing balance %s",
    async (deposit, closing, result, advice) => {
      const page = await open();
      await drop(
        page,
        "april.csv",
        `Date,Reference,Amount,Balance\n2026-04-22,${deposit}\n2026-04-24,T-2,-1000.00,${closing}\n`,
      );
      await verdict(page, result);
      await page.getByText(advice).waitFor();
    },
  );

  test("links to a missing deposit's form, and compares the same file again on return", async () => {
    const node = structuredClone(answers);
    const page = await open({}, node);
    await drop(page, "april.csv", `${april}2026-04-30,T-3,50.00\n`);
    await follow(page, "Record deposit");
    await page.getByRole("heading", { name: "Month end" }).waitFor({ state: "detached" });
    expect(page.url()).toContain("#/deposits/new?account=919900000000000018-CNY");
    node[history.replace("history", "movements")].rows.push(movement("deposit", "2026-04-30", "5000", "T-3"));
    await page.goBack();
    await page.getByText("3 lines match.").waitFor();
  });

  test("the exchange's home page shows its turnover, members, queue and the month to close", async () => {
    const sale = (gross_minor: string) => subject("event/ev-1", { gross_minor });
    const page = await pages.open("#/sign-in/abc", {
      ...answers,
      "/v1/nodes": nodesWithOneAway,
      "/v1/subjects": { subjects: [["buyer"], ["bank"]].map((kinds) => subject("org/1", { kinds })) },
      "/v1/market/lines": (query: URLSearchParams) => ({
        subjects: query.get("to") === "2026-04" ? [sale("50000"), sale("25000")] : [],
      }),
    });
    await page.locator(".key-figures", { hasText: /April\s2026\D*750\D.*2 sales/ }).waitFor();
    await keyFigure(page, "Members", "1");
    await page.getByText("Start it or correct its address").waitFor();
    await keyFigure(page, "Awaiting settlement", "1");
    await page.getByRole("heading", { name: "To do" }).waitFor();
    expect(await barriers(page)).toEqual([]);
    await follow(page, "Reconcile April 2026");
    await page.getByLabel("Bank statement").waitFor();
  });

  test("reads camt.053, also in Chinese and on a phone", async () => {
    const page = await open({ language: "zh", width: 390, dark: true });
    const balance = (code: string, amount: string) =>
      `<Bal><Tp><CdOrPrtry><Cd>${code}</Cd></CdOrPrtry></Tp><Amt Ccy="CNY">${amount}</Amt><CdtDbtInd>CRDT</CdtDbtInd><Dt><Dt>2026-04-24</Dt></Dt></Bal>`;
    const entry =
      '<Ntry><Amt Ccy="CNY">1000.00</Amt><CdtDbtInd>DBIT</CdtDbtInd><BookgDt><Dt>2026-04-24</Dt></BookgDt>' +
      "<AcctSvcrRef>T-2</AcctSvcrRef></Ntry>";
    const statement = `${balance("OPBD", "300000.00")}${balance("CLBD", "299000.00")}${entry}`;
    const file = `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.08"><Stmt>${statement}</Stmt></Document>`;
    await drop(page, "april.xml", file);
    await page.getByText("与账本一致。").waitFor();
    await page.getByText("1 笔一致。").waitFor();
    await verdict(page, "未发现差异，但尚未核对全月");
    const amount = page.locator("tbody td:nth-child(2):last-child").first();
    expect(await amount.evaluate((cell) => getComputedStyle(cell).display)).toBe("table-cell");
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    expect(await barriers(page)).toEqual([]);
  });
});
