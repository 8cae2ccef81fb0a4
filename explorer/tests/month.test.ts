import { readFileSync } from "node:fs";
import { referenceDigest, toHex } from "circula";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { nodes, status } from "./answers.ts";
import { barriers, describePages, type View } from "./browser.ts";

/** What a node has answered an exchange that closes April on 4 May 2026, when what was open has been settled and paid. */
const recorded = JSON.parse(readFileSync(new URL("recorded/month.json", import.meta.url), "utf8"));
const history = "/v1/history/account/bank/919900000000000018@919900000000000018/CNY";
const movement = (kind: string, day: string, amount_minor: string, reference: string) => ({
  kind,
  id: `${kind}-1`,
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
  "/v1/status": status,
  "/v1/nodes": nodes,
};

describePages("month's end", (pages) => {
  const open = async (view: View = {}, node: Readonly<Record<string, unknown>> = answers) => {
    const page = await pages.open("#/month", node, view);
    await page.evaluate(() => sessionStorage.setItem("circula-session", "token"));
    await page.reload();
    return page;
  };
  const drop = (page: Page, name: string, text: string) =>
    page
      .locator("main input[type=file]")
      .first()
      .setInputFiles({ name, mimeType: "", buffer: Buffer.from(text) });

  test("says what is open and what the bank should have, and proves it", async () => {
    const page = await open();
    const sentence =
      "At the end of April 2026 1 acceptance was not settled, 1 payout was open, and the bank's account should have stood at 299,000.00 CNY.";
    await page.locator("h1", { hasText: sentence }).waitFor();
    await page.getByText("Matches its proof").waitFor();
    // Of `circula market` at that time: 5 holds of 10,000 and one of 4,000.
    expect(await page.getByRole("row", { name: /^On hold/ }).innerText()).toContain("54,000.00");
    await page.getByRole("row", { name: /settled since, on 4 May 2026/ }).waitFor();
    await page.getByRole("row", { name: /paid since, on 4 May 2026/ }).waitFor();
    expect(await barriers(page)).toEqual([]);
  });

  test("says that nothing is left to do", async () => {
    const all = (kind: string) => `/v1/related?to=org/919900000000000018&kind=${kind}&limit=1000`;
    const none = { subjects: [] };
    const page = await open({}, { ...answers, [all("contract")]: none, [all("payout")]: none });
    const sentence =
      "At the end of April 2026 everything that was accepted was settled, and every payout was paid;";
    await page.locator("h1", { hasText: sentence }).waitFor();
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
    await page
      .getByRole("row", { name: /^On hold/ })
      .getByRole("link")
      .click();
    const holds = page.getByRole("table", { name: "On hold for deals" });
    await holds.getByRole("row", { name: /^Total 54,000.00/ }).waitFor();
    // 5 holds of 10,000, one of 4,000, the headings and the total.
    expect(await holds.getByRole("row").count()).toBe(8);
    await page
      .getByRole("row", { name: /^The bank's account/ })
      .getByRole("link")
      .click();
    await page.getByRole("heading", { name: /at its bank stood at .* at the end of April 2026/ }).waitFor();
    await page.getByRole("row", { name: /deposit .*300,000.00 300,000.00/ }).waitFor();
    expect(await barriers(page)).toEqual([]);
  });

  test("adds nothing up from a list that is too long to be read", async () => {
    const holds = "/v1/related?to=org/919900000000000018&kind=hold&limit=1000&open=1";
    const page = await open({}, { ...answers, [holds]: { ...recorded[holds], next: holds } });
    await page.getByRole("heading", { name: /stood at 299,000.00 CNY; there is too much/ }).waitFor();
    await page.getByText("A list was too long to be read to its end.").waitFor();
    expect(await page.getByRole("row", { name: /^On hold/ }).count()).toBe(0);
    await page.getByRole("row", { name: /settled since, on 4 May 2026/ }).waitFor();
  });

  test("finds the line that the ledger does not have, in a statement that stays here", async () => {
    const page = await open();
    await drop(
      page,
      "april.csv",
      "Date,Reference,Amount,Balance\n2026-04-22,t – 1,300000.00,300000.00\n" +
        "2026-04-24,T-2,-1000.00,299000.00\n2026-04-28,FEE-9,-12.50,298987.50\n",
    );
    await page.getByText("Your bank has 12.50 CNY less than the ledger.").waitFor();
    await page.getByText("2 lines agree, 1 differs.").waitFor();
    await page.getByRole("row", { name: /^missing in the ledger .*FEE-9.*−12.50/ }).waitFor();
    await drop(page, "april.pdf", "%PDF-1.7");
    await page.getByText("“april.pdf” cannot be read: this is a file in PDF format").waitFor();
    expect(await page.getByText(/lines agree|Your bank has/).count()).toBe(0);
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
    await page.getByText("1 line agrees, 1 differs.").waitFor();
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
    await page.getByText("1 笔一致，0 笔有差异。").waitFor();
    const amount = page.locator("tbody td:nth-child(2):last-child").first();
    expect(await amount.evaluate((cell) => getComputedStyle(cell).display)).toBe("table-cell");
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    expect(await barriers(page)).toEqual([]);
  });
});
