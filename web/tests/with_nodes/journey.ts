// One product from registration to payout. Each organisation has its own browser profile and signs in circula.html, so no
// page from the node ever sees a key. The command line only founds the chain, skips the notice periods and checks the result.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { verify } from "circula";
import { expect, onTestFinished, test } from "vitest";
import { program, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { chromiumPath, slowMachineMs, startBrowser } from "../browser.ts";
import { downloaded } from "../figures.ts";
import { newPerson } from "./people.ts";
import { picture } from "./picture.ts";
import { addPayee, applyToSell, continueSelling, fillOffer, fillProduct } from "./selling.ts";
import { orderProduct } from "./shopping.ts";
import { confirm, openFromInbox, signFromInbox } from "./signing.ts";
import {
  attach,
  completeTask,
  confirmAccountButton,
  enterBankAccount,
  openAccountTask,
  openPage,
  openTask,
  recordDeposit,
  requestPayout,
  review,
  saveDetails,
} from "./tasks.ts";

interface Words {
  locale: "en-GB" | "zh-CN";
  data: string;
  name: string;
  settled: string;
}

export function testJourney(words: Words): void {
  test.skipIf(!program || !chromiumPath)(
    `a product goes from registration to payout: ${words.locale} (needs chromium and CIRCULA_BIN)`,
    { timeout: 3 * slowMachineMs },
    () => journey(words),
  );
}

async function journey({ locale, data, name, settled }: Words): Promise<void> {
  const market = rehearse(
    "--profile",
    "production",
    "--clock",
    "scripted",
    "--time",
    "2026-06-01T09:00:00+08:00",
  );
  onTestFinished(market.end);
  const browser = await startBrowser();
  onTestFinished(() => browser.close());
  const complaints: string[] = [];
  const run = (member: string, command: string) =>
    market.run(...command.split(" "), "--home", join(market.directory, "homes", member));
  const signIn = async (member: string) => {
    const { page } = await newPerson(browser, market, member, (text) => complaints.push(text), { locale });
    page.on("framenavigated", (frame) => frame.url().startsWith("file:") || complaints.push(frame.url()));
    return page;
  };
  const provider = await signIn("provider");
  const partner = await signIn("vendor-b");
  const registrar = await signIn("registrar");
  const exchange = await signIn("exchange-a");
  const buyer = await signIn("buyer");
  const bank = await signIn("bank");

  const certify = async () => {
    await completeTask(registrar, "accept_application");
    run("exchange-a", "clock advance --by 14d");
    await completeTask(registrar, "issue");
  };
  await applyToSell(provider, data, async () => {
    await fillProduct(provider, name);
    await fillOffer(provider, "10000");
    await addPayee(provider, market.oid("vendor-b"), 30);
  });
  await certify();
  await continueSelling(provider, "data");
  await certify();
  await continueSelling(provider, "products");

  await openFromInbox(partner);
  await partner.locator(".draft").getByText(name).first().waitFor();
  await partner.locator(".draft").getByText("2,940.00").first().waitFor();
  await picture(partner, "review");
  await confirm(partner);
  await openFromInbox(exchange);
  await exchange.getByText(/^(One unit is|计价单位：) ?1 /).waitFor();
  await confirm(exchange);

  const deal = await orderProduct(buyer, name);
  await completeTask(provider, "answer_order");
  await recordDeposit(bank, { oid: market.oid("buyer"), amount: "10000", reference: "T-1" });
  await signFromInbox(buyer);
  await signFromInbox(exchange);
  await completeTask(provider, "deliver");
  await completeTask(provider, "finish");
  await completeTask(buyer, "accept");
  await openTask(exchange, "settle");
  await attach(exchange, "invoice.txt");
  await review(exchange);
  for (const amount of ["200.00", "6,860.00", "2,940.00"])
    await exchange.locator(".draft dd", { hasText: amount }).waitFor();
  await confirm(exchange);
  await openPage(buyer, deal);
  await buyer.locator(".page-header .badge", { hasText: settled }).waitFor();

  await openPage(provider, "#/bank-account");
  await provider.getByText(/No portal is in use|当前未使用门户/).waitFor();
  await enterBankAccount(provider, "6222 0000 4711");
  const details = await saveDetails(provider, market.directory);
  await confirm(provider);
  await openAccountTask(bank);
  await bank.locator("main [type=file]").setInputFiles(details);
  await confirmAccountButton(bank).click();
  await confirm(bank);
  run("exchange-a", "clock advance --by 1d");
  await requestPayout(provider);
  await completeTask(bank, "pay");

  // After the exchange's fee of 2%, 9,800 is split 70:30.
  const policy = readFileSync(join(market.directory, "policy.txt"), "utf8");
  for (const [page, income] of [
    [provider, "6,860.00"],
    [partner, "2,940.00"],
  ] as const) {
    await openPage(page, "#/income/2026-06");
    const statement = await downloaded(page.locator(".page-header .primary"));
    expect(statement).toContain(income);
    expect(verify(statement, policy).verified).toBe(true);
  }
  const atBank = run(
    "exchange-a",
    "statement --account --kind bank --exchange @exchange-a --month 2026-06 --json -q",
  );
  expect(String(JSON.parse(atBank).closing_minor)).toBe("314000");
  expect(complaints).toEqual([]);
}
