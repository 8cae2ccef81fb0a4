// Pledges in the web UI, and in the documents of both renderers.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { verify } from "circula";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, describe, expect, inject, test } from "vitest";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { chromiumPath, slowMachineMs, startBrowser, waitMs } from "../browser.ts";
import { expectRows } from "../rows.ts";
import { measureFromNow } from "./effort.ts";
import { newPerson } from "./people.ts";
import { confirm } from "./signing.ts";

describe.skipIf(!program || !chromiumPath)("pledges (needs CIRCULA_BIN)", { timeout: slowMachineMs }, () => {
  let market: Rehearsal;
  let browser: Browser;
  let asset: string;
  let certificate: string;
  let pledge: string;
  const errors: string[] = [];
  const signIn = (member: string) => newPerson(browser, market, member, (error) => errors.push(error));
  const run = (member: string, line: string) => market.run(...line.split(" "), "--home", `homes/${member}`);
  // The signing summary on stderr precedes the JSON.
  const json = (member: string, line: string) =>
    JSON.parse(/^\{.*/ms.exec(run(member, `${line} --json`))?.[0] ?? "");
  const read = (name: string) => readFileSync(join(market.directory, name), "utf8");
  const eventually = (get: () => string) => expect.poll(get, { timeout: waitMs });

  /** Signs the draft in the members' inboxes, and returns the id of the object that it creates. */
  async function approve(first: string, ...others: string[]): Promise<string> {
    await eventually(() => run(first, "tasks --json")).toContain("sign_draft");
    const [id] = /ap-\w{26}/.exec(run(first, "tasks --json")) ?? [];
    return [first, ...others].map((member) => json(member, `approval give ${id} --yes`).id).at(-1);
  }

  let files = 0;
  /** The text of a document that the binary writes and the SDK verifies. */
  function documentText(command: string): string {
    const name = `${++files}.html`;
    run("buyer", `${command} -o ${name}`);
    expect(verify(read(name), read("policy.txt")).verified, command).toBe(true);
    return read(name).replace(/<[^>]*>/g, "");
  }

  beforeAll(async () => {
    market = rehearse("--clock", "scripted", "--time", "2026-06-01T09:00:00+08:00");
    browser = await startBrowser();
    asset = json("provider", "submit asset --title Buses --content policy.txt").id;
    run("registrar", `submit certify notice ${asset}`);
    run("registrar", `submit certify issue ${asset} --through 2028-12-31 --holders @provider=1000000 --yes`);
    certificate = json("buyer", `title ${asset}`).certificate.number;
    run("regulator", "submit attest credential @assessor --for valuation --document policy.txt --yes");
    run(
      "assessor",
      `draft attest valuation ${asset} --value 3000000.00 --methods cost,income --document policy.txt -o value.json`,
    );
    run("provider", `approval give ${json("assessor", "approval ask value.json --yes").id} --yes`);
    run("exchange-a", "clock advance --by 1d");
  }, slowMachineMs);
  afterAll(async () => {
    await browser?.close();
    market?.end();
    expect(errors).toEqual([]);
  }, slowMachineMs);

  test("a holder pledges a share, and the certificate proves it", async () => {
    expect(documentText(`show ${certificate}`)).toContain("no shares of Buses were pledged");
    const { page, go, press } = await signIn("provider");
    await go(`#/certificate/${certificate}`);
    await page.locator(".facts", { hasText: /Pledges\s*None/ }).waitFor();
    await page.locator(".proof-matches").waitFor();

    await go(`#/title/${asset}`);
    const efforts = [await measureFromNow(page)];
    await page.getByRole("link", { name: "Pledge", exact: true }).click();
    await page.getByLabel("Lender").selectOption(market.oid("bank"));
    expect(await page.getByLabel(/^Share/).inputValue()).toBe("100");
    await page.getByLabel(/^Share/).fill("40");
    await page.getByLabel("Secured debt").fill("1,000,000");
    await page.getByLabel("Due date").fill("2026-06-05");
    await press("Review");
    await confirm(page);
    await page.locator(`.draft a.primary[href='#/title/${asset}']`).waitFor();
    for (const member of ["bank", "registrar"]) {
      const signer = (await signIn(member)).page;
      efforts.push(await measureFromNow(signer));
      await signer.locator("td a[href^='#/inbox/']").click();
      await confirm(signer);
      const onward = signer.locator(".draft a.primary");
      pledge = (await onward.getAttribute("href"))?.split("/").at(-1) ?? "";
      await signer.context().close();
    }
    expect(pledge).toMatch(/^pl-/);
    expect(efforts.map(({ clicks, signatures }) => [clicks, signatures])).toEqual([
      [2, 1],
      [1, 1],
      [1, 1],
    ]);

    await go(`#/certificate/${certificate}`);
    await page.getByText("has pledged 40% of the right to operate").waitFor();
    await page.locator(".proof-matches").waitFor();
    expect(documentText(`show ${certificate}`)).toMatch(new RegExp(`${pledge}.*${market.oid("bank")}40%`));
    expect(documentText(`show ${certificate} --lang zh`)).toContain("存在质押");
    await page.context().close();
  });

  test("the lender releases one pledge and enforces another", async () => {
    run(
      "provider",
      `draft pledge open ${asset} --right U --ppm 100000 --lender @bank --secures 5.00 --due 2027-01-01 -o second.json`,
    );
    run("provider", "approval ask second.json --yes");
    const second = await approve("bank", "registrar");
    run("exchange-a", "clock advance --by 4d");
    await eventually(() => run("bank", "tasks --json")).toContain("enforce_pledge");

    const { page, go, press } = await signIn("bank");
    await go("#/pledges");
    await page.locator("tr", { hasText: /40%.*1,000,000\.00.*Past due date/ }).waitFor();
    await page.locator(`a[href='#/pledge/${second}']`).click();
    await page.getByText("3,000,000.00").waitFor();
    await page.locator(".proof-matches").waitFor();
    const release = page.getByRole("link", { name: "Release", exact: true });
    await release.waitFor();
    expect(await page.getByRole("link", { name: /Enforce|Renew/ }).count()).toBe(0);
    await release.click();
    await press("Review");
    await confirm(page);

    await go(`#/tasks/${pledge}/enforce_pledge`);
    await page.getByRole("combobox", { name: /^Purchaser/ }).selectOption(market.oid("vendor-b"));
    await page.getByText("More options", { exact: true }).click();
    await page.getByRole("combobox", { name: /^Regulator/ }).selectOption(market.oid("regulator"));
    await page.locator("main input[type=file]").setInputFiles(join(market.directory, "policy.txt"));
    await press("Review");
    await confirm(page);
    await approve("regulator", "registrar", "vendor-b");
    expect(json("buyer", `title ${asset}`).pledges).toEqual([]);

    await go(`#/title/${asset}?tab=history`);
    await page.getByText("Pledge enforced").first().waitFor();
    await go(`#/title/${asset}?at=2026-06-03`);
    await page.getByText("has pledged 10% of the right to use").waitFor();
    await page.locator(".proof-matches").waitFor();
    const [download] = await Promise.all([page.waitForEvent("download"), press("Download extract")]);
    await download.saveAs(join(market.directory, "extract.html"));
    expect(run("buyer", "verify extract.html")).toContain(second);
    await page.goto(inject("verifier"));
    await page.setInputFiles(
      "input[type=file]",
      ["extract.html", "policy.txt"].map((name) => join(market.directory, name)),
    );
    await expectRows(page, "Charges in force", [
      /Share pledged .* 40%/,
      /Share pledged .* right to use .* 10%/,
    ]);
    await page.context().close();
  });

  test("extracts show the pledges of their date", () => {
    const history = `history ${asset} --right O`;
    expect(documentText(`${history} --as-of 2026-06-01`)).not.toContain("Share pledged");
    expect(documentText(`${history} --as-of 2026-06-03`)).toContain(pledge);
    expect(documentText(history)).toMatch(/in force\s+None.*Pledged share sold/s);
    expect(json("buyer", `title ${asset} --as-of 2026-06-03`).pledges).toHaveLength(2);
  });

  test("the assessor and the purchaser cannot read the debt", () => {
    expect(run("registrar", `show ${pledge}`)).toContain("1,000,000.00");
    for (const member of ["assessor", "vendor-b"])
      expect(() => run(member, `show ${pledge}`)).toThrow(/E_NOT_PARTY/);
    const receipts = "homes/vendor-b/receipts";
    const shown = readdirSync(join(market.directory, receipts))
      .filter((name) => name.endsWith(".json"))
      .map((name) => run("vendor-b", `verify ${receipts}/${name}`))
      .join();
    expect(shown).toContain(pledge);
    expect(shown).not.toContain("1,000,000.00");
  });
});
