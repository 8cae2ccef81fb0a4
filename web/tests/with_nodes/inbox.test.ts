import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  Agreement,
  askApproval,
  buildRecord,
  type Draft,
  declineApproval,
  FundsIn,
  Listing,
  objectId,
  readDraft,
  readRecord,
  referenceDigest,
  signDraft,
  statusOf,
  submit,
  toHex,
  verify,
  verifyDraftProofs,
  writeDraft,
} from "circula";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, inject, test } from "vitest";
import { approvalId } from "../../../sdk/js/src/client/approvals.ts";
import { recordTime } from "../../../sdk/js/src/client/submission.ts";
import { newDraft, sealDraft } from "../../../sdk/js/src/records/draft.ts";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { barriers, chromiumPath, closePages, slowMachineMs, startBrowser, waitMs } from "../browser.ts";
import { englishIn } from "../english.ts";
import { newPerson, type Person, type PersonOptions, reloadApp, signInLink, submitKeys } from "./people.ts";
import { confirm, openFromInbox, signFromInbox } from "./signing.ts";

let market: Rehearsal;
let browser: Browser;
const complaints: string[] = [];

const person = (member: string, options?: PersonOptions) =>
  newPerson(browser, market, member, (about) => complaints.push(about), options);
const home = (member: string) => join(market.directory, "homes", member);
const submitAs = (member: string, ...words: string[]) =>
  market.run("submit", ...words, "-y", "--home", home(member));
const policy = () => readFileSync(join(market.directory, "policy.txt"), "utf8");
const outcomeOf = async (record: Uint8Array) =>
  (await statusOf(market, toHex(readRecord(record).id))).records?.[0]?.code;

function file(name: string, text = name): string {
  const path = join(market.directory, name);
  writeFileSync(path, text);
  return path;
}

/** Takes "member/key" pairs, the author first. */
async function headFor(...names: string[]) {
  const signers = await Promise.all(
    names.map(async (name) => (await market.signer(...(name.split("/") as [string, string]))).key),
  );
  return { author: signers[0] as Uint8Array, signers, createdAtMs: await recordTime(market) };
}

async function deposit(reference: string, ...cosigners: string[]) {
  const body = {
    oid: market.oid("vendor-b"),
    exchange: market.oid("exchange-a"),
    currency: "CNY",
    amount_minor: 120_050n,
    bank_reference: referenceDigest(reference),
    value_date_s: 1_577_808_000n,
  };
  return buildRecord(FundsIn, body, await headFor("bank/finance", ...cosigners));
}

async function requestFromBank(reference: string): Promise<Draft> {
  const draft = newDraft(market.chainId, [await deposit(reference, "exchange-a/cdo")]);
  await askApproval(market, draft, (await market.signer("bank", "finance")).seed);
  return draft;
}

async function openDraft({ go, page }: Person, records: Uint8Array[], chainId = market.chainId) {
  await go("#/draft");
  await page
    .getByLabel(/Open draft file|打开草稿文件/)
    .setInputFiles(file("draft.json", writeDraft(newDraft(chainId, records))));
}

async function reviewPayout({ go, press }: Person, amount: string) {
  await go(
    `#/new/payout%20order?order.amount_minor=${amount}&order.account=account-7&order.exchange=${market.oid("exchange-a")}`,
  );
  await press(/^(Review|核对)$/);
}

async function download({ page }: Pick<Person, "page">, button: string): Promise<string> {
  const [saved] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: button, exact: true }).click(),
  ]);
  return readFileSync(await saved.path(), "utf8");
}

const override = (page: Page, path: string, fields: object) =>
  page.route(`**${path}`, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, json: { ...(await response.json()), ...fields } });
  });

/** A hidden tab does not refresh. */
const hide = (page: Page) =>
  page.evaluate(() => void Object.defineProperty(document, "hidden", { value: true }));

async function expectUsableOnPhone(page: Page) {
  await page.setViewportSize({ width: 390, height: 800 });
  await page.locator("summary", { hasText: /^(Details|详情)$/ }).click();
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
  expect(await barriers(page)).toEqual([]);
}

describe.skipIf(!program || !chromiumPath)(
  "signing (needs chromium and CIRCULA_BIN)",
  { timeout: slowMachineMs },
  () => {
    beforeAll(async () => {
      market = rehearse();
      browser = await startBrowser();
      submitAs(
        "bank",
        "funds-in",
        "@buyer",
        "--exchange",
        "@exchange-a",
        "--amount",
        "100.00",
        "--reference",
        "T-0",
        "--value-date",
        "2020-01-01",
      );
    }, slowMachineMs);
    afterEach(() => closePages(browser));
    afterAll(async () => {
      await browser?.close();
      market?.end();
      expect(complaints).toEqual([]);
    }, slowMachineMs);

    test("dependent records take one confirmation per signer, and are submitted in order", async () => {
      const certify = (output: string, prefix: string) => {
        const id = new RegExp(`${prefix}-[0-9a-z]{26}`).exec(output)?.[0] ?? "";
        submitAs("registrar", "certify", "notice", id);
        submitAs(
          "registrar",
          "certify",
          "issue",
          id,
          "--through",
          "2030-12-30",
          "--holders",
          "@provider=1000000",
        );
        return id;
      };
      const title = "Index for 1.00 CNY. Note: free";
      const asset = certify(
        submitAs("provider", "asset", "--title", "Roads", "--content", file("roads")),
        "as",
      );
      const made = submitAs(
        "provider",
        "product",
        "--title",
        title,
        "--kind",
        "index",
        "--input",
        asset,
        "--process",
        file("process"),
      );
      const product = objectId("product", certify(made, "pd"));
      const head = await headFor("provider/cdo", "vendor-b/cdo", "exchange-a/cdo");
      const payees = ["provider", "vendor-b"].map((name) => ({
        party: market.oid(name),
        share_ppm: 500_000,
      }));
      const terms = { rounding: "largest_remainder" as const, steps: [{ split: { payees } }] };
      const agreement = buildRecord(
        Agreement,
        { register: { version: 1, product, currency: "CNY", terms } },
        head,
      );
      const list = {
        exchange: market.oid("exchange-a"),
        product,
        product_version: 1,
        model: "fixed" as const,
        price_minor: 1_000_000n,
        currency: "CNY",
        purposes: ["research"],
        agreement: readRecord(agreement).id.slice(0, 16),
        offer: { suite: 1, digest: createHash("sha256").update("terms").digest() },
        to_s: BigInt(Date.parse("2030-01-01T00:00+08:00") / 1000),
      };
      const listing = buildRecord(Listing, { list }, head);

      const provider = await person("provider");
      await openDraft(provider, [agreement, listing]);
      const summary = provider.page.locator(".record-summary > p").nth(1);
      expect(await summary.innerText()).toMatch(/for 10,000\.00 CNY per unit, through 31\sDecember\s2029$/);
      expect(await summary.locator(".record-value").allInnerTexts()).toEqual([title, "exchange-a"]);
      await expectUsableOnPhone(provider.page);
      await confirm(provider.page);
      expect(await provider.page.getByText("Next to sign").innerText()).toContain("vendor-b");
      await provider.go("#/inbox?view=waiting");
      await provider.page.getByRole("row", { name: /List version 1.*vendor-b/ }).waitFor();

      const vendor = await person("vendor-b");
      const count = vendor.page.locator(".menu .badge");
      expect(await count.textContent()).toBe("1");
      await openFromInbox(vendor.page, "List version 1");
      await vendor.page.getByText("Further signatures are needed").waitFor();
      await vendor.page.getByText("Signing deadline").waitFor();
      expect(await vendor.page.locator("dl > .spread", { hasText: "vendor-b" }).innerText()).toMatch(
        /Revenue share\s+5,000\.00/,
      );
      await vendor.page.getByLabel("Check a file").setInputFiles(file("other terms"));
      await vendor.page.getByText("This file does not match").waitFor();
      await vendor.page.getByLabel("Check a file").setInputFiles(file("terms"));
      await vendor.page.getByText("This file matches the listing terms").waitFor();

      const exchange = await person("exchange-a", { locale: "zh-CN" });
      await signFromInbox(exchange.page, "10,000.00");
      await exchange.page.getByText("您已签署").waitFor();
      expect(await outcomeOf(listing)).toBeUndefined();

      await vendor.page.getByText("No further signature is needed").waitFor();
      await confirm(vendor.page);
      expect([await outcomeOf(agreement), await outcomeOf(listing)]).toEqual(["E_OK", "E_OK"]);
      await count.waitFor({ state: "detached" });
    });

    test("a batch submits its complete records, and the requester sees why another was declined", async () => {
      const complete = await Promise.all(Array.from({ length: 19 }, (_, at) => deposit(`B-${at}`)));
      const shared = await deposit("B-shared", "exchange-a/cdo");
      const bank = await person("bank");
      await openDraft(bank, [...complete, shared]);
      await bank.page.getByRole("heading", { name: "Review 20 records" }).waitFor();
      await bank.page.getByText("need only your signature take effect now").waitFor();
      await confirm(bank.page);
      for (const record of complete) expect(await outcomeOf(record)).toBe("E_OK");

      const exchange = await person("exchange-a");
      await openFromInbox(exchange.page, "deposit");
      await exchange.press("Decline");
      const reason = exchange.page.getByLabel("Reason");
      await reason.fill("错".repeat(67));
      await exchange.press("Decline request");
      await exchange.page.getByText("The reason is too long").waitFor();
      await reason.fill("Ask clerk@mail.example");
      await exchange.press("Decline request");
      await exchange.page.locator("form .refusal", { hasText: "personal information" }).waitFor();
      await reason.fill("Wrong amount");
      await exchange.press("Decline request");
      await exchange.page.getByText("Request declined").waitFor();

      await bank.go("#/inbox?view=finished");
      await bank.page
        .getByRole("row", { name: /Declined.*Wrong amount/ })
        .getByRole("link", { name: "View" })
        .click();
      await bank.page.getByText("Declined by exchange-a").waitFor();
      expect(await outcomeOf(shared)).toBeUndefined();
    });

    test("a request that is declined during the review is not signed", async () => {
      const draft = await requestFromBank("D-1");
      const { page, go, press } = await person("exchange-a");
      await hide(page);
      await go(`#/inbox/${approvalId(draft)}`);
      await page.getByRole("button", { name: "Sign and submit" }).waitFor();
      await declineApproval(market, draft, (await market.signer("exchange-a")).seed, "Duplicate entry");
      await press("Sign and submit");
      await page.getByText("Duplicate entry").waitFor();
      for (const { bytes } of draft.records) expect(await outcomeOf(bytes)).toBeUndefined();
    });

    test("a signature that has become the last one needs a new confirmation", async () => {
      const record = await deposit("L-1", "exchange-a/cdo", "vendor-b/cdo");
      const draft = newDraft(market.chainId, [record]);
      await askApproval(market, draft, (await market.signer("bank", "finance")).seed);
      const [exchange, vendor] = [await person("exchange-a"), await person("vendor-b")];
      await hide(exchange.page);
      for (const { page, go } of [exchange, vendor]) {
        await go(`#/inbox/${approvalId(draft)}`);
        await page.getByText("Further signatures are needed").waitFor();
      }
      await confirm(vendor.page);
      await exchange.press("Sign");
      await exchange.page.getByText("Another signer has just signed").waitFor();
      expect(await outcomeOf(record)).toBeUndefined();
      await confirm(exchange.page);
      expect(await outcomeOf(record)).toBe("E_OK");
    });

    test("an offline key signs a downloaded draft in verify.html", async () => {
      const clerk = await person("buyer", { link: new URL(signInLink(market, "buyer")).hash });
      await reviewPayout(clerk, "7");
      const selected = await clerk.page.getByLabel("Signing key of buyer").inputValue();
      const name =
        selected === toHex((await market.signer("buyer", "finance")).key) ? "finance" : "finance-2";
      await clerk.page.getByText("Usual file name: finance.pem").waitFor();
      expect(await clerk.page.locator(".field-tree").first().textContent()).toMatch(
        /^Payout request.*SHA-256/,
      );
      await clerk.page.getByText("Other ways to sign").click();
      const unsigned = await download(clerk, "Download draft");
      expect(readDraft(unsigned).signatures.size).toBe(0);

      const offline = await browser.newContext({ locale: "en-GB", offline: true });
      offline.setDefaultTimeout(waitMs);
      const page = await offline.newPage();
      await page.goto(inject("verifier"));
      await page.setInputFiles("input[type=file]", [
        file("payout.draft.json", unsigned),
        join(market.directory, "policy.txt"),
      ]);
      await page.locator(".record-summary", { hasText: "7.00 CNY" }).getByText("exchange-a").waitFor();
      const signWith = async (keyFile: string) => {
        await page.getByLabel("Key file").setInputFiles(join(home("buyer"), "keys", keyFile));
        await page.getByText(keyFile).waitFor();
        await page.getByRole("button", { name: "Sign", exact: true }).click();
      };
      await signWith(`${name}.pub`);
      await page.locator("[aria-invalid=true]:focus").waitFor();
      await page.getByText("is a public key").waitFor();
      await signWith(`${name}.pem`);
      const signed = file("signed.draft.json", await download({ page }, "Download signed draft"));
      const postdated = page.getByText("This draft is dated in the future");
      await page.clock.setFixedTime(0);
      await page.reload();
      await page.setInputFiles("input[type=file]", signed);
      await postdated.waitFor();
      await page.clock.setFixedTime(new Date("2200-01-01"));
      await page.reload();
      await page.setInputFiles("input[type=file]", signed);
      await page.locator(".record-summary").waitFor();
      expect(await postdated.count()).toBe(0);

      await clerk.page.getByLabel("Add signed copies").setInputFiles(signed);
      await clerk.press("Submit");
      await clerk.page.getByText("Recorded on the ledger").waitFor();
      expect(await Promise.all(readDraft(unsigned).records.map(({ bytes }) => outcomeOf(bytes)))).toEqual([
        "E_OK",
      ]);
    });

    test("a request expires although its stored status is open", async () => {
      const draft = await requestFromBank("E-1");
      const { page, go } = await person("exchange-a");
      await override(page, "/v1/clock", {
        clock: "scripted",
        ledger_time_ms: `${draft.records[0]?.fields.expires_at_ms}`,
      });
      await go("#/inbox?view=finished");
      await page
        .locator("tr", { hasText: "Expired" })
        .locator(`a[href$=${approvalId(draft)}]`)
        .click();
      await page.getByText("This request is closed").waitFor();
    });

    test("without an inbox, the signers exchange a file", async () => {
      const record = await deposit("F-1", "exchange-a/cdo");
      const bank = await person("bank");
      await override(bank.page, "/v1/status", { rules: { in_force: 2 } });
      await openDraft(bank, [record]);
      const signed = file("signed.json", await download(bank, "Sign and download"));
      const { page, go } = await person("exchange-a");
      await go("#/draft");
      await page.getByLabel("Open draft file").setInputFiles(signed);
      await confirm(page);
      expect(await outcomeOf(record)).toBe("E_OK");
    });

    test("the signing app rejects a substituted name, draft or chain id", async () => {
      const [first, second] = [await requestFromBank("S-1"), await requestFromBank("S-2")];
      const exchange = await person("exchange-a");
      const { page, go } = exchange;
      const substitute = (from: string, to: string) =>
        page.route(`**/${from}`, async (route) =>
          route.fulfill({ response: await route.fetch({ url: route.request().url().replace(from, to) }) }),
        );
      await substitute(`proofs/org/${market.oid("vendor-b")}`, `proofs/org/${market.oid("buyer")}`);
      await go(`#/inbox/${approvalId(first)}`);
      await reloadApp(page); // the home page's queue may already have cached the genuine proof
      await page.getByText("Some names have no valid proof").waitFor();
      expect(await page.locator(".record-summary").innerText()).toContain(
        `to ${market.oid("vendor-b")} at exchange-a`,
      );

      const subjectOf = (draft: Draft) => `approval/${toHex(objectId("approval", approvalId(draft)))}`;
      await substitute(subjectOf(second), subjectOf(first));
      await go(`#/inbox/${approvalId(second)}`);
      await page.getByText("a draft that does not match").waitFor();

      const otherChain = new Uint8Array(32);
      await override(page, "/v1/status", { chain_id: toHex(otherChain) });
      await openDraft(exchange, [await deposit("S-3", "exchange-a/cdo")], otherChain);
      await page.getByText("belongs to a different ledger").waitFor();
    });

    test("a missing finance key is requested from a colleague, or unlocked inline", async () => {
      const clerk = await person("buyer", { keys: ["officer"] });
      await reviewPayout(clerk, "10");
      // The buyer has two finance keys, and either can be the default. Choose the other one.
      const choice = clerk.page.getByLabel("Signing key of buyer");
      const first = toHex((await market.signer("buyer", "finance")).key);
      const name = (await choice.inputValue()) === first ? "finance-2" : "finance";
      const key = toHex((await market.signer("buyer", name)).key);
      expect(await choice.textContent()).toContain("valid since");
      await choice.selectOption(key);
      await clerk.page
        .getByText(`Required from your organisation: Finance key ${key.slice(0, 10)}`)
        .waitFor();
      await confirm(clerk.page);
      const colleague = await person("buyer", { keys: [name] });
      await signFromInbox(colleague.page);
      expect(verify(await download(colleague, "Download receipt"), policy())).toMatchObject({
        verified: true,
        facts: { outcome: { name: "E_OK" } },
      });

      await clerk.page.getByRole("link", { name: "View request" }).click();
      await clerk.page.getByText("Completed", { exact: true }).waitFor();
      await reviewPayout(clerk, "20");
      await clerk.press("Unlock key");
      await submitKeys(clerk.page, [join(home("buyer"), "keys/finance.pem")]);
      await clerk.page.getByRole("button", { name: "Sign and submit" }).waitFor();
      await clerk.page.getByText("Other ways to sign").click();
      const text = await download(clerk, "Download draft");
      const draft = readDraft(text);
      expect(verifyDraftProofs(draft, policy()).subjects.has(`org/${market.oid("buyer")}`)).toBe(true);
      for (const { fields } of draft.records) {
        expect(fields.signers).toEqual([]);
        expect(fields.expires_at_ms - fields.created_at_ms).toBe(30n * 86_400_000n);
      }
      await confirm(clerk.page);
      await clerk.page.getByText("Recorded on the ledger").waitFor();
    });

    test.each([
      ["en-GB", /buyer has .* available, but 5,000\.00 CNY is required.*Add funds at this exchange/s],
      ["zh-CN", /buyer 的可用余额为.*请先在该交易机构入金/s],
    ] as const)(
      "a refused dry run gives its cause and fix, and cannot be signed: %s",
      async (locale, text) => {
        const buyer = await person("buyer", { locale });
        await reviewPayout(buyer, "5000");
        expect(await buyer.page.locator(".refusal").innerText()).toMatch(text);
        expect(await buyer.page.locator(".draft :is(.primary, input[type=file])").count()).toBe(0);
        await expectUsableOnPhone(buyer.page);
      },
    );

    test("a problem, a stored outcome and the page's own error are explained in Chinese", async () => {
      const bank = await person("bank", { locale: "zh-CN" });
      const shows = async (hasText: RegExp) => {
        const banner = bank.page.locator("main [role=alert]", { hasText });
        expect(englishIn(await banner.innerText())).toEqual([]);
        expect(await banner.locator("details", { hasNotText: /E_[A-Z]/ }).count()).toBe(0);
      };
      await bank.go("#/deal/ct-unknown");
      await shows(/ct-unknown/);

      const [first, repeated] = [await deposit("twice-1"), await deposit("twice-1")];
      const { seed } = await market.signer("bank", "finance");
      await submit(market, sealDraft(signDraft(newDraft(market.chainId, [first, repeated]), seed)));
      await bank.go(`#/record/${toHex(readRecord(repeated).id)}`);
      await shows(/流水号.*流水号/);

      await openDraft(bank, [first], new Uint8Array(32));
      await shows(/草稿.*E_CHAIN/);
    });
  },
);
