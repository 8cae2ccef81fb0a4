import type { Page } from "playwright-core";
import { expect, inject, onTestFinished, test } from "vitest";
import { checkCharacter } from "../../../sdk/js/src/values/organisation_code.ts";
import { program } from "../../../sdk/js/tests/client/rehearsal.ts";
import { type Market, openMarket, startConnector } from "../../../sdk/js/tests/connector/provider.ts";
import { chromiumPath, slowMachineMs, startBrowser, waitMs } from "../browser.ts";
import { downloadAfter } from "./download.ts";
import { measureEffort } from "./effort.ts";
import { apply, firstSignIn, licence } from "./joining.ts";
import { startMailServer } from "./mail.ts";
import { newPerson } from "./people.ts";
import { startPortal } from "./portal.ts";
import { submitOrder } from "./shopping.ts";
import { confirm } from "./signing.ts";
import { acceptPrice, offerPrice, openDocument, sendMessage } from "./talking.ts";
import { openPage, openTask, recordDeposit, review } from "./tasks.ts";

interface Words {
  locale: "en-GB" | "zh-CN";
  company: string;
  /** One word. */
  product: string;
  contract: string;
}

export const data = "port,containers\nnorth,12\n";
const evidence = "The file has no rows for May.";
const identity = `
[identity]
name = "港城数据交易所"
name_en = "Harbour Data Exchange"

[[bank_accounts]]
currency = "CNY"
bank = "Harbour Bank"
holder = "Client funds"
number = "6222 0000 1111"
`;

export function testNewcomer(words: Words): void {
  test.skipIf(!program || !chromiumPath)(
    `a company joins, buys and disputes in a browser: ${words.locale} (needs chromium and CIRCULA_BIN)`,
    { timeout: 3 * slowMachineMs },
    () => story(words),
  );
}

export function listProduct(market: Market, title: string): void {
  market.write("data.csv", data);
  const asset = market.certify(market.submit("provider", "asset --title Calls --content data.csv"));
  const product = market.certify(
    market.submit(
      "provider",
      `product --title ${title} --kind dataset --input ${asset} --process policy.txt`,
    ),
  );
  market.submit(
    "provider exchange-a",
    `listing list ${product} --exchange @exchange-a --agreement ${market.agree(product)} --price 10000.00 --offer policy.txt`,
  );
  market.cli("provider", `connector publish data.csv --for ${product}`);
}

const press = (page: Page, name: RegExp) => page.getByRole("main").getByRole("button", { name }).click();
export const follow = (page: Page, name: RegExp) =>
  page.getByRole("main").getByRole("link", { name }).first().click();
const shows = (page: Page, text: string | RegExp) => page.getByRole("main").getByText(text).first().waitFor();

/** Skips the file inputs of a file check and of a thread. */
const chooseDocument = (page: Page, name: string, text: string) =>
  page
    .locator("main form .field input[type=file]")
    .first()
    .setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(text) });

async function subscribe(page: Page, address: string): Promise<void> {
  await openPage(page, "#/settings/notices");
  await press(page, /^(Add Email|添加电子邮箱)$/);
  await page.getByLabel(/^(Email address|邮箱地址)$/).fill(address);
  await press(page, /^(Save|保存)$/);
  await shows(page, /^(Saved|已保存)/);
}

/** The connector's link opens in a new tab. */
export async function downloadData(page: Page): Promise<string> {
  return (await downloadAfter(page, () => press(page, /^(Download|下载)$/)))[1];
}

async function story({ locale, company: name, product, contract }: Words): Promise<void> {
  const market = openMarket();
  onTestFinished(market.end);
  listProduct(market, product);
  const mail = await startMailServer(market.directory);
  onTestFinished(mail.stop);
  const portal = await startPortal(market, { mail: mail.settings, settings: identity });
  onTestFinished(portal.stop);
  onTestFinished((await startConnector(market, "provider")).stop);
  const browser = await startBrowser();
  onTestFinished(() => browser.close());

  const complaints: string[] = [];
  const mailboxes = new Map<Page, string>();
  const signIn = async (member: string) => {
    const { page } = await newPerson(browser, market, member, (text) => complaints.push(text), { locale });
    mailboxes.set(page, `${member}@members.example`);
    await subscribe(page, `${member}@members.example`);
    return page;
  };
  /** Pastes the link of a notice into the app's search box. */
  const openNotice = async (page: Page, address: RegExp) => {
    const link = await mail.link(mailboxes.get(page) ?? "", address);
    const search = page.getByRole("banner").getByRole("searchbox");
    await search.fill(link);
    await search.press("Enter");
    await page.waitForURL(({ hash }) => address.test(hash));
  };
  const exchange = await signIn("exchange-a");
  const seller = await signIn("provider");
  const arbitrator = await signIn("arbitrator");
  const bank = await signIn("bank");

  const context = await browser.newContext({ locale });
  context.setDefaultTimeout(waitMs);
  context.on("weberror", (fault) => complaints.push(fault.error().message));
  const effort = await measureEffort(context);
  const company = await context.newPage();
  const stem = "91310000MA1K00001";
  const applicant = { oid: stem + checkCharacter(stem), name, email: "legal@newcomer.example" };
  mailboxes.set(company, applicant.email);

  // Membership
  await company.goto(inject("app"));
  await company.getByLabel(/^(Portal or node address|门户或节点地址)$/).fill(portal.url);
  await press(company, /^(Connect|连接)$/);
  await press(company, /^(Confirm and connect|确认并连接)$/);
  await follow(company, /^(Apply to join|申请加入)$/);
  await apply(company, applicant, market.directory);
  await openNotice(exchange, /^#\/applications\//);
  expect(await openDocument(exchange, licence.name)).toBe(licence.buffer.toString());
  await press(exchange, /^(Approve|批准)$/);
  await confirm(exchange);
  await mail.link(applicant.email, /^#\/join/);
  await firstSignIn(company);

  // An enquiry
  await follow(company, /^(Place your first order|提交第一笔订单)$/);
  await company.locator(".tile").getByRole("link", { name: product }).click();
  await sendMessage(company, "Does it cover May?");
  await openNotice(seller, /^#\/messages\//);
  await shows(seller, "Does it cover May?");
  await sendMessage(seller, "Yes, every day of May.");
  await mail.link(applicant.email, /^#\/messages\//);
  await shows(company, "Yes, every day of May.");

  // An order at an agreed price
  await follow(company, /^(Order|订购)$/);
  await company.getByLabel(/^(Purpose|用途)$/).selectOption("research");
  const order = (await submitOrder(company)).replace("#/deal/", "");
  await shows(company, /^(View the buyer's enquiry|查看买方对该挂牌的咨询)/);
  await offerPrice(company, "9000");
  await openNotice(seller, new RegExp(`^#/messages/${order}`));
  await acceptPrice(seller);

  // The contract
  await openNotice(seller, /\/answer_order/);
  await shows(seller, /^(Agreed price|协商价格)$/);
  await chooseDocument(seller, "contract.txt", contract);
  await review(seller);
  await confirm(seller);
  await openNotice(exchange, /^#\/inbox\/ap-/);
  expect(await openDocument(exchange, "contract.txt")).toBe(contract);
  await confirm(exchange);
  await openNotice(company, /^#\/inbox\/ap-/);
  await press(company, /^(Read here|在线阅读)$/);
  await shows(company, contract);

  // Funding and the download
  await follow(company, /^(Add funds|办理入金)$/);
  await shows(company, "6222 0000 1111");
  await shows(company, "9,000.00");
  await recordDeposit(bank, { oid: applicant.oid, amount: "9000", reference: "T-1" });
  await company.goBack();
  await company.getByRole("checkbox", { checked: true }).waitFor();
  await company.locator(".payment-total", { hasText: "9,000.00" }).waitFor();
  await confirm(company);
  await openNotice(company, /\/accept\/1$/);
  await follow(company, /^(View details|查看详情)$/);
  expect(await downloadData(company)).toBe(data);

  // A dispute
  await follow(company, /^(Open a dispute|提起争议)$/);
  await company.getByRole("combobox", { name: /^(Ground|理由)/ }).selectOption("quality");
  await company.getByLabel(/^(Price claimed|主张应付金额)/).fill("6000");
  await chooseDocument(company, "evidence.txt", evidence);
  await company.getByLabel(/^(Also reject|同时拒收)/).uncheck();
  await review(company);
  await shows(company, /(Who can open it|查看范围).*(arbitrator|仲裁机构)/);
  await confirm(company);
  await shows(company, /^(In dispute|争议中)$/);
  await openNotice(seller, /\/reply_dispute/);
  expect(await openDocument(seller, "evidence.txt")).toBe(evidence);
  await chooseDocument(seller, "reply.txt", "May follows next week.");
  await review(seller);
  await confirm(seller);
  await openNotice(arbitrator, /\/rule_dispute/);
  expect(await openDocument(arbitrator, "evidence.txt")).toBe(evidence);
  expect(await openDocument(arbitrator, "reply.txt")).toBe("May follows next week.");
  expect(await openDocument(arbitrator, "contract.txt")).toBe(contract);

  for (const { subject, text } of mail.mails) {
    expect(subject + text).not.toMatch(/\b(9|6|10),?000\b|May\?|of May/);
    expect(/\p{Script=Han}/u.test(subject), subject).toBe(locale === "zh-CN");
  }
  expect(complaints).toEqual([]);
  expect(effort).toEqual({ clicks: 22, fields: 18, files: 2, signatures: 4 });

  await openTask(company, "accept");
  expect(await downloadData(company)).toBe(data);
}
