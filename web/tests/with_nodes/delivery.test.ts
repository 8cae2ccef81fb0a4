// The Get data panel against a real chain and connectors. Each test continues from the one before it.
import { execFile } from "node:child_process";
import { once } from "node:events";
import { chmodSync, mkdtempSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Browser, Download, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { program } from "../../../sdk/js/tests/client/rehearsal.ts";
import {
  type Connector,
  type Market,
  openMarket,
  startConnector,
} from "../../../sdk/js/tests/connector/provider.ts";
import { barriers, chromiumPath, slowMachineMs, startBrowser, waitMs } from "../browser.ts";
import { newPerson, type PersonOptions, signInLink, submitKeys } from "./people.ts";
import { fillOffer, reviewAndSign, textFile } from "./selling.ts";
import { confirm } from "./signing.ts";
import { completeTask, openPage, openTask, review } from "./tasks.ts";

const panel = (page: Page) =>
  page.locator("section", { has: page.getByRole("heading", { name: /^(Get data|获取数据)$/ }) });
const press = (page: Page, name: string) => panel(page).getByRole("button", { name, exact: true }).click();
const shows = (page: Page, text: string | RegExp) => panel(page).getByText(text).first().waitFor();

/** The download starts in a new tab. */
async function download(page: Page) {
  const started: Download[] = [];
  page.once("download", (one) => started.push(one));
  page.context().once("page", (tab) => tab.once("download", (one) => started.push(one)));
  await press(page, "Download");
  const file = await vi.waitFor(() => started[0] ?? expect.fail("no download"), { timeout: waitMs });
  return { name: file.suggestedFilename(), text: readFileSync(await file.path(), "utf8") };
}

async function enterAddress(page: Page, address: string): Promise<void> {
  await page.getByLabel("Connector address").fill(address);
  await press(page, "Use this address");
}

/** Returns the curl example. */
async function createKey(page: Page, button = "Create API key"): Promise<string> {
  await press(page, button);
  return panel(page).locator("pre", { hasText: "curl" }).innerText();
}

describe.skipIf(!program || !chromiumPath)("delivery (needs CIRCULA_BIN)", { timeout: slowMachineMs }, () => {
  const file = { name: "客流 2026.csv", text: "station,trips\nnorth,12\n" };
  let market: Market;
  let browser: Browser;
  let connector: Connector;
  let seller: Page;
  let buyer: Page;
  let asset: string;
  let product: string;
  let listing: string;
  let contract: string;
  let apiProduct: string;
  const errors: string[] = [];

  const signIn = async (member: string, options?: PersonOptions) =>
    (await newPerson(browser, market, member, (error) => errors.push(error), options)).page;
  const fieldsOf = (key: string) => JSON.parse(market.cli("provider", `show ${key} --json`)).fields;
  const publish = (member: string, id: string) =>
    market.run("connector", "publish", file.name, "--for", id, "--home", `homes/${member}`);
  const makeProduct = (options: string) =>
    market.certify(market.submit("provider", `product ${options} --process policy.txt`));

  /** Runs a command in an empty directory. */
  async function shell(command: string) {
    const cwd = mkdtempSync(join(market.directory, "curl-"));
    const { stdout } = await promisify(execFile)("sh", ["-c", `${command} --noproxy '*'`], { cwd });
    return stdout || (await promisify(execFile)("sh", ["-c", "cat *"], { cwd })).stdout;
  }

  /** Signs the draft in the members' inboxes, and returns the id of the object that it creates. */
  async function approve(first: string, ...others: string[]): Promise<string> {
    const pending = () => /ap-\w{26}/.exec(market.cli(first, "tasks --json"))?.[0];
    await expect.poll(pending, { timeout: waitMs }).toBeDefined();
    const id = pending();
    const outputs = [first, ...others].map((member) =>
      market.cli(member, `approval give ${id} --yes --json`),
    );
    return JSON.parse(/^\{.*/ms.exec(outputs.at(-1) ?? "")?.[0] ?? "").id;
  }

  function freeContract(sold: string, mode: string): string {
    const offer = market.submit(
      "provider exchange-a",
      `listing list ${sold} --exchange @exchange-a --agreement ${market.agree(sold)} --offer policy.txt`,
    );
    return market.submit(
      "provider buyer exchange-a",
      `contract sign ${market.order(offer)} --acts query,download --modes ${mode} --through 2026-12-31 --instalment 0@2026-06-30 --acceptance-days 5 --forum @arbitrator --text policy.txt`,
    );
  }

  // Stands for the seller's gateway.
  const api = createServer(async ({ headers: { authorization = "" } }, response) => {
    const url = `${connector.operator}/v1/authorize?of=${apiProduct}`;
    const { ok, status } = await fetch(url, { headers: { authorization } });
    response.writeHead(ok ? 200 : status).end(ok ? "sunny" : "");
  });

  beforeAll(async () => {
    market = openMarket();
    market.write(file.name, file.text);
    asset = market.certify(market.submit("provider", "asset --title Trips --content policy.txt"));
    product = makeProduct(`--title Flows --kind dataset --input ${asset}`);
    apiProduct = makeProduct(`--title Weather --kind api --input ${asset}`);
    market.agree(product);
    publish("provider", product);
    await once(api.listen(0, "127.0.0.1"), "listening");
    const url = `http://127.0.0.1:${(api.address() as AddressInfo).port}/forecast`;
    connector = await startConnector(
      market,
      "provider",
      `[[apis]]\nfor = "${apiProduct}"\nurl = "${url}"\nlogs = ["calls.log*"]\n`,
    );
    browser = await startBrowser();
    seller = await signIn("provider");
    buyer = await signIn("buyer");
    await buyer.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  }, slowMachineMs);
  afterEach(() => expect(errors).toEqual([]));
  afterAll(async () => {
    await browser?.close();
    await connector?.stop();
    api.close();
    market?.end();
  }, slowMachineMs);

  test("the application lists the connector's address", async () => {
    await openPage(seller, `#/sell/${product}`);
    await seller.getByLabel("Exchange", { exact: true }).selectOption(market.oid("exchange-a"));
    await seller.getByLabel("Text of the product page").fill("Trips by station");
    await fillOffer(seller, "100");
    await seller.getByLabel("Connector address").fill("http://data.example.com");
    await review(seller);
    await seller.getByText("Enter an HTTPS address with a domain name").waitFor();
    await seller.getByLabel("Connector address").fill("Data.example.com:8443");
    await reviewAndSign(seller);
    listing = await approve("exchange-a");
    expect(fieldsOf(`listing_details/${listing}`).contact_url).toBe(
      "https://data.example.com:8443/circula-connector",
    );
  });

  test("with the default licence, the panel follows the funding, and Download saves the file", async () => {
    market.order(listing);
    await completeTask(seller, "sign_contract");
    contract = await approve("buyer", "exchange-a");
    await openPage(buyer, `#/deal/${contract}`);
    await shows(buyer, "Waiting for your funding");

    market.submit(
      "bank",
      "funds-in @buyer --exchange @exchange-a --amount 100.00 --reference T-1 --value-date 2026-06-01",
    );
    market.submit("buyer", `hold place ${contract} --through 2026-12-31`);
    await shows(buyer, connector.url);
    expect(await download(buyer)).toEqual(file);

    await press(buyer, "Copy link");
    await shows(buyer, "Link copied");
    const link = await buyer.evaluate(() => navigator.clipboard.readText());
    expect(await shell(`curl --fail "${link}"`)).toBe(file.text);
  });

  test("a new API key works in curl, and survives the revocation of older keys", async () => {
    const old = await createKey(buyer);
    expect(await shell(old)).toBe(file.text);
    await press(buyer, "Done");
    expect(await panel(buyer).innerText()).not.toContain("eyJ");

    const second = Math.floor(Date.now() / 1000);
    await expect.poll(() => Date.now() / 1000, { timeout: waitMs }).toBeGreaterThan(second + 1);
    await buyer.getByLabel("Lifetime of the key").selectOption("7");
    const fresh = await createKey(buyer);
    const { iat, exp } = JSON.parse(Buffer.from(fresh.split(".").at(-2) ?? "", "base64url").toString());
    expect(exp - iat).toBe(7 * 86_400);
    await press(buyer, "Revoke older keys");
    await shows(buyer, "The new API key below keeps working");
    expect(await barriers(buyer)).toEqual([]);
    await press(buyer, "Revoke");
    await shows(buyer, "Older keys and links are revoked");
    await expect(shell(old)).rejects.toThrow("401");
    expect(await shell(fresh)).toBe(file.text);

    await press(buyer, "Done");
    await press(buyer, "Revoke older keys");
    await shows(buyer, "All API keys and download links");
    await press(buyer, "Revoke");
    await shows(buyer, "Older keys and links are revoked");
    await expect(shell(fresh)).rejects.toThrow("401");
    expect(await download(buyer)).toEqual(file);
  });

  test("the panel asks for a key once the keys are locked", async () => {
    const deal = new URL(buyer.url()).hash;
    await openPage(buyer, "#/settings/keys");
    await buyer.getByRole("button", { name: "Lock keys" }).click();
    await openPage(buyer, deal);
    await press(buyer, "Create API key");
    await submitKeys(buyer, [join(market.directory, "homes/buyer/keys/cdo.pem")]);
    await shows(buyer, "New API key");
  });

  test("a served page shows commands that work, and the seller has no panel", async () => {
    const served = await signIn("buyer", { link: signInLink(market, "buyer") });
    onTestFinished(() => served.close());
    await openPage(served, `#/deal/${contract}`);
    await shows(served, connector.url);
    expect(await panel(served).getByRole("button").count()).toBe(0);
    const commands = await panel(served)
      .locator("code", { hasText: /^circula / })
      .allTextContents();
    expect(commands).toHaveLength(3);
    for (const command of commands) market.cli("buyer", command.replace("circula ", ""));

    await openPage(seller, `#/deal/${contract}`);
    await seller.locator(".proof-matches").waitFor();
    expect(await panel(seller).count()).toBe(0);
  });

  test("a freeze shows its cause in Chinese, and the buttons return when it is lifted", async () => {
    const page = await signIn("buyer", { locale: "zh-CN" });
    onTestFinished(() => page.close());
    await openPage(page, `#/deal/${contract}`);
    await createKey(page, "创建 API 密钥");
    const order = market.submit("regulator", `freeze ${product} --reason Review --document policy.txt`);
    await page.getByText("E_FROZEN").waitFor({ state: "attached" });
    await shows(page, /^Flows 已被 regulator 的监管命令/);
    await press(page, "吊销旧密钥");
    await press(page, "吊销");
    await shows(page, "旧的密钥和链接已吊销");
    market.submit("regulator", `unfreeze ${order} --reason Done`);
    await panel(page).getByRole("button", { name: "下载" }).waitFor();
  });

  test("an API key calls the seller's API", async () => {
    await openPage(buyer, `#/deal/${freeContract(apiProduct, "api")}`);
    expect(await shell(await createKey(buyer))).toBe("sunny");
    expect(await panel(buyer).getByRole("button", { name: "Download" }).count()).toBe(0);
  });

  test("a standalone licence takes an address from the user", async () => {
    const grant = market.license(asset);
    await openPage(buyer, `#/object/grant/${grant}`);
    await press(buyer, "Enter connector address");
    await enterAddress(buyer, "http://data.example.com");
    await shows(buyer, "Only this computer can be reached without HTTPS");
    await enterAddress(buyer, connector.url);
    await press(buyer, "Download");
    await shows(buyer, "The provider has not published a file");
    publish("provider", asset);
    // The connector refreshes its decisions periodically.
    const isOffered = () => market.cli("buyer", `token ${grant} --connector ${connector.url}`);
    await expect.poll(isOffered, { timeout: waitMs }).not.toContain("no access");
    expect(await download(buyer)).toEqual(file);
  });

  test("a department downloads shared data, and learns when the connector is down", async () => {
    for (const member of ["department", "tax-authority"])
      market.submit("regulator", `attest credential @${member} --for department --document policy.txt`);
    const entry = market.submit(
      "department",
      "catalogue enter --code Births --name Births --data-items date --attribute unconditional --modes file --grade 2 --personal none --landing-page https://data.example.com/circula-connector",
    );
    market.submit("regulator", `catalogue publish ${entry}`);
    const request = market.submit(
      "tax-authority",
      `share request ${entry} --purposes research --basis policy.txt --scenario Benefits --modes file --through 2026-12-31`,
    );
    market.submit("department", `share grant ${request}`);
    publish("department", entry);
    const own = await startConnector(market, "department");
    onTestFinished(own.stop);
    const page = await signIn("tax-authority");
    onTestFinished(() => page.close());
    await openPage(page, `#/share/${request}`);
    await shows(page, "Waiting for the provider");
    market.submit("department", `share provided ${request}`);
    await shows(page, "https://data.example.com");
    await page.locator(".timeline li", { hasText: "provided" }).waitFor();
    await press(page, "Change");
    await enterAddress(page, own.url);
    expect(await download(page)).toEqual(file);

    await own.stop();
    await press(page, "Download");
    await shows(page, "Cannot reach the connector");
  });

  test("a manual delivery of personal data is salted, and the buyer checks it with the salt", async () => {
    const people = market.submit("provider", "asset --title Riders --content policy.txt --personal personal");
    market.submit(
      "provider",
      `attest basis ${people} --ground consent --persons 100 --purposes traffic-planning --document policy.txt`,
    );
    const riders = makeProduct(
      `--title Riders --kind dataset --input ${market.certify(people)} --personal personal`,
    );
    market.submit("provider", `attest risk ${riders} --recipient @buyer --document policy.txt`);
    const sold = freeContract(riders, "file");
    market.submit("provider", `delivery start ${sold} --provider-process out --consumer-process in`);

    await openTask(seller, "finish", "Riders");
    await seller.locator("main form input[type=file]").setInputFiles(textFile("riders.csv", file.text));
    await review(seller);
    await seller.getByText("Choose a file.").waitFor();
    const [salt] = await Promise.all([
      seller.waitForEvent("download"),
      seller.getByRole("button", { name: "Create and download" }).click(),
    ]);
    await review(seller);
    await confirm(seller);
    const saltFile = join(market.directory, salt.suggestedFilename());
    await salt.saveAs(saltFile);
    chmodSync(saltFile, 0o600);
    market.write("riders.csv", file.text);
    const [, digest] =
      /"salted": ?true,\s*"digest": ?"(\w+)"/.exec(market.cli("buyer", `history ${sold} --json`)) ?? [];
    market.cli("buyer", `digest check riders.csv ${digest} --salt riders.csv.salt`);

    await openTask(buyer, "accept", "Riders");
    await buyer.getByLabel("Salt file").setInputFiles(saltFile);
    await buyer.getByLabel("Check the received file").setInputFiles(textFile("riders.csv", file.text));
    await buyer.getByText("This file matches the recorded delivery").waitFor();
  });
});
