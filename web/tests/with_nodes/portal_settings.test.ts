// Connecting through a portal, its operator's identity, its tokens and the notice settings.
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { fingerprint, portalToken } from "circula";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, inject, test } from "vitest";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { barriers, chromiumPath, closePages, slowMachineMs, startBrowser, waitMs } from "../browser.ts";
import { type MailServer, startMailServer } from "./mail.ts";
import { connectApp, newPerson, type PersonOptions, reloadApp, signInLink, submitKeys } from "./people.ts";
import { startPortal, type TestPortal } from "./portal.ts";
import { openPage } from "./tasks.ts";

const exchangeName = "Harbour Data Exchange";
const identity = `
[identity]
name = "港城数据交易所"
name_en = "${exchangeName}"
logo = "logo.png"
invitation_en = "Membership is <b>free</b>."
phone = "021-5550 0100"
email = "members@exchange.example"

[[bank_accounts]]
currency = "CNY"
bank = "Harbour Bank"
holder = "Client funds"
number = "6222 0000 1111"
`;
const onePixel =
  "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNkYPhfDwAChwGA60e6kgAAAABJRU5ErkJggg==";

describe.skipIf(!program || !chromiumPath)("a portal (needs CIRCULA_BIN)", { timeout: slowMachineMs }, () => {
  let market: Rehearsal;
  let browser: Browser;
  let mail: MailServer;
  let portal: TestPortal;
  let robotUrl: string;
  const errors: string[] = [];
  const robot = createServer((_, response) =>
    response.end('{"errcode": 310000, "errmsg": "sign not match"}'),
  );
  const otherPolicy = readFileSync(join(import.meta.dirname, "../recorded/policy.txt"), "utf8");

  beforeAll(async () => {
    market = rehearse();
    await once(robot.listen(0, "127.0.0.1"), "listening");
    robotUrl = `http://127.0.0.1:${(robot.address() as AddressInfo).port}`;
    writeFileSync(join(market.directory, "homes/exchange-a/logo.png"), onePixel, "base64");
    mail = await startMailServer(market.directory);
    portal = await startPortal(market, {
      mail: mail.settings,
      settings: `[robots]\ndingtalk = ["${robotUrl}"]\n${identity}`,
    });
    browser = await startBrowser();
  }, slowMachineMs);
  afterEach(async () => {
    await closePages(browser);
    expect(errors.splice(0)).toEqual([]);
  });
  afterAll(async () => {
    await browser?.close();
    await portal?.stop();
    await mail?.stop();
    robot.close();
    market?.end();
  }, slowMachineMs);

  const signIn = async (member: string, options?: PersonOptions) =>
    (await newPerson(browser, market, member, (error) => errors.push(error), options)).page;
  const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
  const brand = (page: Page, name: string) => page.locator(".mark", { hasText: name }).waitFor();
  const stored = (page: Page) => page.evaluate(() => JSON.stringify(localStorage));

  async function open(url: string): Promise<Page> {
    const page = await (await browser.newContext({ locale: "en-GB" })).newPage();
    page.setDefaultTimeout(waitMs);
    page.on("pageerror", (fault) => errors.push(fault.message));
    await page.goto(url);
    return page;
  }

  async function enterAddress(page: Page, address: string): Promise<void> {
    await page.getByLabel("Portal or node address").fill(address);
    await press(page, "Connect");
  }

  /** Changes some fields of a response. */
  const alter = (page: Page, url: string, changes: object) =>
    page.route(url, async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, json: { ...(await response.json()), ...changes } });
    });

  test("its address is enough to set up the app", async () => {
    const page = await open(inject("app"));
    await enterAddress(page, market.url);
    await page.getByText("also choose policy.txt").waitFor();
    await enterAddress(page, `${portal.url.replace("http://", "")}/circula.html`);
    await page.getByRole("heading", { name: exchangeName }).waitFor();
    await page.getByText(fingerprint(market.chainId)).waitFor();
    expect(await barriers(page)).toEqual([]);
    expect(await stored(page)).toBe("{}");
    await press(page, "Confirm and connect");
    await page.getByText(`Node: ${market.url}`).waitFor();
    await brand(page, exchangeName);
  });

  test("setup refuses a portal that its node or the user's policy contradicts", async () => {
    const [otherChain = ""] = /[0-9a-f]{64}/.exec(otherPolicy) ?? [];
    const forged = otherPolicy.replace(otherChain, Buffer.from(market.chainId).toString("hex"));
    for (const changes of [{ policy: forged }, { policy: otherPolicy, chain_id: otherChain }]) {
      const page = await open(inject("app"));
      await alter(page, `${portal.url}/v1/portal`, changes);
      await enterAddress(page, portal.url);
      await page.getByText("does not confirm the portal's ledger").waitFor();
    }
    const page = await open(inject("app"));
    await connectApp(page, portal.url, join(import.meta.dirname, "../recorded/policy.txt"));
    await page.getByText("serves a different ledger").waitFor();
  });

  test("the app uses a portal that the node lists later only once the user adds it", async () => {
    const page = await open(inject("app"));
    await alter(page, `${market.url}/v1/status`, { portals: [] });
    await connectApp(page, market.url, join(market.directory, "policy.txt"));
    await page.getByText(`Node: ${market.url}`).waitFor();
    await page.unrouteAll({ behavior: "wait" });
    const requests: string[] = [];
    page.on("request", (request) => request.url().startsWith(portal.url) && requests.push(request.url()));
    await page.reload();
    await submitKeys(page, [join(market.directory, "homes/buyer/keys/cdo.pem")]);
    await page.locator(".account").waitFor();
    await openPage(page, "#/settings/notices");
    await page.getByText("Notices require a portal").waitFor();
    await openPage(page, "#/settings/connection");
    await page.getByText("Suggested by the node").waitFor();
    expect(requests).toEqual([]);
    expect(await barriers(page)).toEqual([]);

    await alter(page, `${portal.url}/v1/portal`, { chain_id: "00".repeat(32) });
    await press(page, "Use");
    await page.getByText("belongs to a different ledger").waitFor();
    await page.unrouteAll({ behavior: "wait" });
    await press(page, "Use");
    await brand(page, exchangeName);
    await openPage(page, "#/settings/notices");
    await page.getByLabel("Daily summary").waitFor();

    await openPage(page, "#/settings/connection");
    await press(page, "Remove");
    await brand(page, "Circula");
    await reloadApp(page);
    await page.getByText("Suggested by the node").waitFor();
  });

  test("a token goes only to its portal, and is never stored", async () => {
    const page = await signIn("provider");
    const receivers = new Set<string>();
    page.on("request", (request) => {
      if (JSON.stringify(request.headers()).includes("eyJ")) receivers.add(new URL(request.url()).origin);
    });
    await openPage(page, "#/settings/notices");
    await page.getByLabel("Daily summary").waitFor();
    expect([...receivers]).toEqual([portal.url]);
    expect(await stored(page)).not.toContain("eyJ");
  });

  test("a sign-in link carries a token, and the address bar does not keep it", async () => {
    const [session] = signInLink(market, "provider").split("?");
    const link = `${session}?next=%23/settings/notices`;
    const { seed } = await market.signer("provider", "audit");
    const tokens = [await portalToken("https://other.example", seed), await portalToken(portal.url, seed)];
    const page = await signIn("provider", { link: `${link}&portals=${tokens.join(",")}` });
    await page.getByText("An audit key cannot change").waitFor();
    expect(await page.getByLabel("Daily summary").isDisabled()).toBe(true);
    expect(page.url()).not.toContain("eyJ");

    const without = await signIn("provider", { link });
    await without.getByText("The portal did not accept your sign-in").waitFor();
  });

  test("a token that is refused although it is new causes no further renewal", async () => {
    const page = await signIn("provider");
    let sessions = 0;
    page.on("request", (request) => {
      if (request.method() === "POST" && request.url().endsWith("/v1/session")) sessions += 1;
    });
    await page.clock.setSystemTime(Date.now() + 86_400_000);
    // This token is still valid, unlike those that the wrong clock will date.
    await page.route(
      `${portal.url}/v1/preferences`,
      (route) => route.continue({ headers: { ...route.request().headers(), authorization: "Bearer x" } }),
      { times: 1 },
    );
    await openPage(page, "#/settings/notices");
    await page.getByText("Check this computer's date and time").waitFor();
    const poll = () => page.waitForResponse((response) => response.url().endsWith("/v1/preferences"));
    await poll();
    const before = sessions;
    await poll();
    await poll();
    expect(before).toBeGreaterThan(0);
    expect(sessions).toBe(before);
  });

  test("visitors see the exchange's name, logo, invitation and contact", async () => {
    const page = await open(market.url);
    await brand(page, exchangeName);
    expect(
      await page.locator(".mark img").evaluate((logo: HTMLImageElement) => logo.decode()),
    ).toBeUndefined();
    await page.getByText("Membership is <b>free</b>.").waitFor();
    expect(await barriers(page)).toEqual([]);
    await openPage(page, "#/sign-in");
    expect(await page.getByRole("link", { name: "Apply to join" }).getAttribute("href")).toBe("#/join");
    await openPage(page, `#/organisation/${market.oid("exchange-a")}`);
    await page.getByRole("link", { name: "members@exchange.example" }).waitFor();
    await press(page, "中文");
    await brand(page, "港城数据交易所");
  });

  test("Add funds shows the exchange's bank account", async () => {
    const page = await signIn("buyer");
    await openPage(page, "#/balance");
    await page.getByRole("link", { name: "Add funds" }).first().click();
    await page.locator(".facts", { hasText: new RegExp(`6222 0000 1111.*${market.oid("buyer")}`) }).waitFor();
  });

  test("a member sets up notices, and sees why a channel fails", async () => {
    const page = await signIn("buyer");
    await openPage(page, "#/settings/notices");
    await press(page, "Add Email");
    await page.getByLabel("Email address").fill("a@buyer.example, b@buyer.example");
    await page.getByLabel("Send a notice for each").uncheck();
    await press(page, "Save");
    await page.getByText("Enter one address").waitFor();
    await page.getByText("Choose a time").waitFor();
    await page.getByLabel("Email address").fill(" legal＠buyer.example ");
    await page.getByLabel("Daily summary").selectOption("00:00");
    await press(page, "Add DingTalk");
    await page.getByLabel("DingTalk webhook URL").fill("http://127.0.0.1:1/robot/send?access_token=abcdefgh");
    await page.getByLabel("Signing secret").fill("SEC0123456789");
    await press(page, "Save");
    await page.getByText("E_SCOPE").waitFor({ state: "attached" });
    expect(await barriers(page)).toEqual([]);
    await page.getByLabel("DingTalk webhook URL").fill(`${robotUrl}/robot/send?access_token=abcdefgh`);
    await press(page, "Save");
    await page.getByText("Saved.").waitFor();
    await mail.link("legal@buyer.example", /^#\/settings/);
    expect(mail.mails[0]?.subject).not.toMatch(/\p{Script=Han}/u);
    await page.getByRole("alert").getByText("310000").waitFor();

    await page.getByRole("button", { name: /^Remove http/ }).click();
    await press(page, "Save");
    await page.getByText("Saved.").waitFor();
    await reloadApp(page);
    await page.getByText("legal@buyer.example").waitFor();
    expect(await page.getByRole("button", { name: /^Remove/ }).count()).toBe(1);
    expect(await page.getByLabel("Daily summary").inputValue()).toBe("0");
  });

  test("while it is down, the ledger stays readable and a form keeps its input", async () => {
    const page = await signIn("vendor-b");
    await openPage(page, "#/settings/notices");
    await press(page, "Add Email");
    await page.getByLabel("Email address").fill("sales@vendor.example");
    await portal.stop();
    const visitor = await open(`${market.url}/#/organisation/${market.oid("exchange-a")}`);
    await visitor.getByText("Member since").waitFor();
    await press(page, "Save");
    await page.locator("form").getByText("The portal is unavailable").waitFor();
    await portal.start();
    await press(page, "Save");
    await mail.link("sales@vendor.example", /^#\/settings/);
  });
});
