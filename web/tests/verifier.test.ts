// verify.html as people use it: opened from a disk, with files dropped on it, and no network.
import { readFileSync } from "node:fs";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { publicKey, readDraft, writeDraft } from "circula";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, inject, test } from "vitest";
import { newDraft } from "../../sdk/js/src/records/draft.ts";
import { pemOf } from "../../sdk/js/tests/key_pem.ts";
import { barriers, chromiumPath, slowMachineMs, startBrowser, waitMs } from "./browser.ts";

const proofs = join(import.meta.dirname, "../../tests/vectors/proofs");
const proof = (name: string) => join(proofs, name);
const policy = proof("policy.txt");

describe.skipIf(!chromiumPath)(
  "verify.html, in a browser (needs chromium on PATH)",
  { timeout: slowMachineMs },
  () => {
    let browser: Browser;
    let folder: string;
    const complaints: string[] = [];

    beforeAll(async () => {
      folder = await mkdtemp(join(tmpdir(), "circula-verifier-"));
      browser = await startBrowser();
    }, slowMachineMs);
    afterAll(async () => {
      await browser?.close();
      await rm(folder, { recursive: true, force: true });
      expect(complaints).toEqual([]);
    });

    async function open(files: readonly string[], language = "en-GB"): Promise<Page> {
      const context = await browser.newContext({ locale: language, offline: true });
      const page = await context.newPage();
      page.setDefaultTimeout(waitMs);
      page.on("pageerror", (fault) => complaints.push(fault.message));
      page.on("console", (message) => message.type() === "error" && complaints.push(message.text()));
      page.on("request", (request) => {
        if (!request.url().startsWith("file:")) complaints.push(`asked for ${request.url()}`);
      });
      await page.goto(inject("verifier"));
      if (files.length > 0) await page.setInputFiles("input[type=file]", [...files]);
      return page;
    }
    const finding = (page: Page, text: string | RegExp) =>
      page.locator(".finding", { hasText: text }).waitFor();

    test("says who earned how much, with every line", async () => {
      const page = await open([proof("history.bundle.json"), policy, proof("history.bundle.json.details")]);
      await finding(page, /exchange.* earned 976\.50\sCNY in total/);
      expect(await page.getByRole("row").count()).toBe(8); // titles, six lines, total
      expect(await barriers(page)).toEqual([]);
    });

    test.each([
      ["a period", "period.bundle.json", /earned .* in May\s2023/],
      ["an absence", "absence.bundle.json", /contained no such item/],
      ["a value", "value.bundle.json", /contained the following for/],
      ["a receipt", "settled.receipt.json", /The ledger accepted a settlement/],
      ["a refused record", "refused.receipt.json", /The ledger refused .* Insufficient funds/],
      ["a checkpoint", "checkpoint.txt", /The log had 18 entries/],
    ])("reads %s", async (_, name, text) => {
      await finding(await open([proof(name), policy]), text);
    });

    test("distinguishes a period's income from the total", async () => {
      const page = await open([proof("period.bundle.json"), policy]);
      await page.getByText(/covers only one period\. Total income of all periods: [\d,.]+\sCNY/).waitFor();
    });

    test.each([
      [
        "june.en",
        /^As of 10\sJune\s2023, 24:00, .*Clinics.* was held by .*provider.* 70% and .*vendor-b.* 30%\.$/,
      ],
      ["future.en", /^As of 31\sJuly\s2023, 12:00, .* 50%/],
      ["partial.en", /does not prove who held .* as of 10\sJune\s2023, 24:00/s],
    ])("shows the proven date and its holders: %s", async (name, text) => {
      const files = [`${name}.v2.html`, "policy.txt"].map((file) => proof(`../documents/${file}`));
      const page = await open(files);
      expect(await page.locator(".finding").innerText()).toMatch(text);
    });

    test("shows an asset report and the limits of its proofs", async () => {
      const page = await open(
        ["en.v3.html", "policy.txt"].map((name) => proof(`../documents/assets.${name}`)),
      );
      await page.locator("tr", { hasText: /<R&D>.*Debt secured by pledge.*40%.*1,000,000\.00/ }).waitFor();
      await page
        .locator("section.card", { hasText: /Scope of the proofs.*Not proven.*every title/ })
        .waitFor();
      expect(await barriers(page)).toEqual([]);
    });

    test("checks evidence and voters with the genesis of their ledger", async () => {
      const finality = (name: string) => join(import.meta.dirname, "../../tests/vectors/finality", name);
      const page = await open([finality("voters.json")]);
      await page.getByText("Add the ledger's genesis.json").waitFor();
      await page.setInputFiles("input[type=file]", finality("genesis.json"));
      await finding(page, /The ledger had \d+ voters/);
      await finding(
        await open([finality("headers.evidence.json"), finality("genesis.json")]),
        /The evidence against node \d+ is valid/,
      );
    });

    test("shows a file with many proofs as a list, and each by itself", async () => {
      const recorded = JSON.parse(await readFile(join(import.meta.dirname, "recorded/case.json"), "utf8"));
      const texts = Object.keys(recorded).flatMap((path) =>
        path.startsWith("/v1/proofs/") ? [recorded[path]] : [],
      );
      const file = join(folder, "case.proofs.json");
      const policyOfCase = join(folder, "policy.txt");
      await writeFile(policyOfCase, recorded["/v1/policy"]);
      await writeFile(file, texts.join(""));
      const archive = join(folder, "case.zip");
      await writeFile(archive, `PK\x03\x04${texts.join("")}`);
      const page = await open([archive, policyOfCase]);
      await page.getByText("This is an archive. Extract it").waitFor();
      await page.setInputFiles("input[type=file]", file);
      await finding(page, /^All \d+ proofs in this file are valid/);
      expect(await barriers(page)).toEqual([]);
      await page
        .getByRole("row", { name: /right to use/ })
        .getByRole("button")
        .first()
        .click();
      await finding(page, /the right to use .*Grid load no\. 6.* was held by .*vendor-b.*100%/);

      await writeFile(file, texts.join("").replace('"value": "AQQ', '"value": "AQU'));
      await finding(
        await open([file, policyOfCase]),
        /^1 of the \d+ proofs in this file failed verification/,
      );
    });

    const verdicts = (page: Page) =>
      page
        .locator(".verdict")
        .evaluateAll((all) =>
          all.map(
            (one) =>
              `${one.querySelector("h2")?.textContent}: ${one.querySelector(".banner")?.getAttribute("data-tone")}`,
          ),
        );
    const firstTone = (page: Page) => page.locator(".banner").first().getAttribute("data-tone");
    const fileOf = (name: string, text: string) => ({ name, mimeType: "", buffer: Buffer.from(text) });
    const textOf = (name: string) => readFileSync(proof(name), "utf8");
    const forged = (text: string) => text.replace(/("state_proof": ".{20})./, "$1/");

    test.each([
      ["case.proofs.json", textOf("period.bundle.json") + forged(textOf("value.bundle.json"))],
      ["edited.html", textOf("../documents/income.en.html").replace("<body", "\n}\n{<body")],
      ["forged.json", forged(textOf("value.bundle.json"))],
      ["forged.details", forged(textOf("history.bundle.json.details"))],
      ["recovery.json", textOf("../finality/recovery.json")],
      ["voters.json", textOf("../finality/voters.json")],
      ["cut.draft.json", '{"format": "circula-draft-1"'],
    ])("never leaves %s under the green banner of another file", async (name, text) => {
      const [bad, good] = [fileOf(name, text), fileOf("good.json", textOf("history.bundle.json"))];
      for (const batches of [[[good], [bad]], [[bad], [good]], [[bad, good]]]) {
        const page = await open([policy]);
        for (const files of batches) await page.setInputFiles("input[type=file]", files);
        await page.locator(".banner", { hasText: `Files not verified: 1 of 3${name}` }).waitFor();
        expect(await firstTone(page)).toBe("down");
        expect((await verdicts(page)).at(-1)).toBe("good.json: valid");
        await page.getByRole("button", { name: `Remove: ${name}` }).click();
        await expect.poll(() => firstTone(page)).toBe("valid");
        await page.close();
      }
    });

    test("heads each verdict with its file's name and its checkpoint's time", async () => {
      const page = await open([proof("period.bundle.json"), proof("settled.receipt.json"), policy]);
      await finding(page, /The ledger accepted a settlement/);
      expect(await verdicts(page)).toEqual(["period.bundle.json: valid", "settled.receipt.json: valid"]);
      expect(await page.locator(".verdict > .banner b").allInnerTexts()).toEqual([
        expect.stringMatching(/^Ledger as of 2\sJune\s2023, 18:40.* \(block 5\)/),
        expect.stringMatching(/^Checkpoint signed on 2\sJune\s2023, 18:40/),
      ]);
      expect(await barriers(page)).toEqual([]);
    });

    test.each(["strangers.policy.txt", "../finality/genesis.json"])(
      "verifies nothing once %s contradicts the trust policy",
      async (name) => {
        const page = await open([proof("period.bundle.json"), proof(name), policy]);
        await page.getByText("The trust files contradict each other").waitFor();
        expect(await page.locator("[data-tone=valid]").count()).toBe(0);
      },
    );

    test("contains the licence notices of its packages", async () => {
      const html = await readFile(new URL(inject("verifier")), "utf8");
      for (const name of ["preact", "mustache", "@noble/hashes"])
        expect(html).toMatch(new RegExp(`## ${name} - [^#]*Copyright[^#]*Permission is hereby granted`));
    });

    test("does not guess whether an asset or a product was sold", async () => {
      const recorded = (name: string) => join(import.meta.dirname, "recorded/income", name);
      const page = await open([recorded("quarter.bundle.json"), recorded("policy.txt")]);
      expect(await page.locator("td[data-title=Product] .id-whole").first().textContent()).toMatch(
        /^\w{26}$/,
      );
      expect(await page.getByRole("columnheader").first().textContent()).toBe("Sale date");
    });

    test("explains common wrong files in Chinese", async () => {
      const page = await open([], "zh-CN");
      for (const [name, content, advice] of [
        ["a.zip", "PK\x03\x04", "请先解压"],
        ["a.xlsx", "PK\x03\x04", "电子表格"],
        ["a.pdf", "%PDF-1.7", "PDF 和图片"],
        ["a.pem", "-----BEGIN ", "这是密钥"],
        ["a.txt", "\xff\xfe{", "UTF-16 文本"],
        ["a.json", "", "此文件为空"],
      ] as const) {
        await page.setInputFiles("input[type=file]", {
          name,
          mimeType: "text/plain",
          buffer: Buffer.from(content, "latin1"),
        });
        await page.locator(".banner", { hasText: advice }).waitFor();
      }
    });

    test("speaks Chinese", async () => {
      const page = await open([proof("period.bundle.json"), policy], "zh-CN");
      await finding(page, /在2023年5月收入/);
      await page.getByText("截至所示时间，账本的记载与上述内容一致。").waitFor();
      expect(await barriers(page)).toEqual([]);
    });

    test("accuses a forged file, and not a damaged one or one saved by an editor", async () => {
      const text = await readFile(proof("refused.receipt.json"), "utf8");
      const altered = async (name: string, content: string) => {
        const path = join(folder, name);
        await writeFile(path, content);
        return open([path, policy]);
      };
      const forged = text.replace('"number": "1901"', '"number": "0"').replace('"E_FUNDS"', '"E_OK"');
      await finding(
        await altered("forged.json", forged),
        "This file was altered, or comes from a dishonest node.",
      );
      await finding(await altered("cut.json", text.slice(0, 2000)), "This file is damaged.");
      const saved = text.replaceAll("\n", "\r\n");
      await finding(await altered("saved.json", saved), "The line endings were changed.");
      const page = await open([proof("settled.receipt.json"), proof("strangers.policy.txt")]);
      await finding(page, "The trust policy does not match this proof's signers.");
    });

    test("checks a document that was mailed, and shows what somebody has changed in it", async () => {
      const documents = join(import.meta.dirname, "../../tests/vectors/documents");
      const [mailed, its] = [join(documents, "income.en.html"), join(documents, "policy.txt")];
      const page = await open([mailed, its]);
      await page.getByText("The document is unaltered").waitFor();
      await finding(page, /earned .* in total/);
      expect(await barriers(page)).toEqual([]);

      const text = await readFile(mailed, "utf8");
      const [, total = ""] = /<b>([\d,.]+ CNY)<\/b>/.exec(text) ?? [];
      const path = join(folder, "changed.html");
      await writeFile(path, text.replace(`<b>${total}</b>`, "<b>1.00 CNY</b>"));
      const changed = await open([path, its]);
      await finding(changed, "This document differs from its proof.");
      const row = changed.getByRole("row").last();
      expect(await row.innerText()).toMatch(new RegExp(`1\\.00 CNY.*${total}`, "s"));
      expect(await barriers(changed)).toEqual([]);
    });

    test("takes a trust policy that was saved on Windows", async () => {
      const path = join(folder, "windows.txt");
      await writeFile(path, (await readFile(policy, "utf8")).replaceAll("\n", "\r\n"));
      await finding(await open([proof("period.bundle.json"), path]), /earned .* in May\s2023/);
    });

    test("signs nothing that it cannot read", async () => {
      const vectors = join(import.meta.dirname, "../../tests/vectors/golden.json");
      const { envelope } = JSON.parse(await readFile(vectors, "utf8"));
      // The second one has a type that there is not.
      const records = envelope.records.map((hex: string) => Uint8Array.from(Buffer.from(hex, "hex")));
      const path = join(folder, "newer.draft.json");
      await writeFile(path, writeDraft(newDraft(new Uint8Array(32), records)));
      const page = await open([path]);
      await page.getByText("cannot read every record").waitFor();
      expect(await page.getByLabel("Key file").count()).toBe(0);
    });

    test("shows what a draft says, signs it, and gives it back", async () => {
      const golden = JSON.parse(
        await readFile(join(import.meta.dirname, "../../tests/vectors/golden.json"), "utf8"),
      );
      const hex = (value: string) => Uint8Array.from(Buffer.from(value, "hex"));
      const [seed] = golden.envelope.seeds.map(hex);
      const draft = newDraft(hex(golden.genesis.chain_id), golden.envelope.records.slice(0, 1).map(hex));
      const draftPath = join(folder, "some.draft.json");
      await writeFile(draftPath, writeDraft(draft));
      const pkcs8 = Buffer.concat([Buffer.from("302e020100300506032b657004220420", "hex"), seed]);
      const keyPath = join(folder, "some.pem");
      const pem = `-----BEGIN PRIVATE KEY-----\n${pkcs8.toString("base64")}\n-----END PRIVATE KEY-----\n`;
      await writeFile(keyPath, pem);

      const page = await open([draftPath]);
      await page.locator(".record-summary", { hasText: /ledger time|clock/ }).waitFor();
      const stranger = {
        name: "other.pem",
        mimeType: "",
        buffer: Buffer.from(pemOf(new Uint8Array(32).fill(99))),
      };
      await page.getByLabel("Key file").setInputFiles(stranger);
      await page.getByRole("button", { name: "Sign", exact: true }).click();
      await page.getByText("This draft does not require other.pem").waitFor();
      await page.getByLabel("Key file").setInputFiles(keyPath);
      await page.getByRole("button", { name: "Sign", exact: true }).click();
      const download = page.waitForEvent("download");
      await page.getByRole("button", { name: "Download signed draft" }).click();
      const signed = readDraft(await readFile(await (await download).path(), "utf8"));
      expect([...signed.signatures.keys()]).toEqual([Buffer.from(publicKey(seed)).toString("hex")]);
      expect(await barriers(page)).toEqual([]);
    });
  },
);
