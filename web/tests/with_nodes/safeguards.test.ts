// The safeguards of rules 4 in the web UI. Each test continues from the previous one.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Record as RecordMessage, readDraft, writeDraft } from "circula";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, inject, test } from "vitest";
import { newDraft } from "../../../sdk/js/src/records/draft.ts";
import { encode } from "../../../sdk/js/src/wire/message.ts";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { barriers, chromiumPath, closePages, slowMachineMs, startBrowser, waitMs } from "../browser.ts";
import { expectRows } from "../rows.ts";
import { newPerson, type PersonOptions } from "./people.ts";
import { confirm } from "./signing.ts";
import { openPage, review } from "./tasks.ts";

const ownerOid = "91310000MA1FL5HN02";

describe.skipIf(!program || !chromiumPath)("rules 4 (needs CIRCULA_BIN)", { timeout: slowMachineMs }, () => {
  let market: Rehearsal;
  let browser: Browser;
  let asset: string;
  let grant: string;
  const errors: string[] = [];
  const signIn = async (member: string, options?: PersonOptions) =>
    (await newPerson(browser, market, member, (error) => errors.push(error), options)).page;
  const run = (member: string, line: string) => market.run(...line.split(" "), "--home", `homes/${member}`);
  const json = (member: string, line: string) =>
    JSON.parse(/^\{.*/ms.exec(run(member, `${line} --json`))?.[0] ?? "");
  const follow = (page: Page, name: string) =>
    page.locator("main").getByRole("link", { name, exact: true }).first().click();
  const sees = (page: Page, text: string | RegExp) => page.locator("main", { hasText: text }).waitFor();

  let drafts = 0;
  function cosign(line: string, author: string, other: string): string {
    const file = `${++drafts}.json`;
    run(author, `${line} -o ${file}`);
    run(author, `sign ${file} --yes`);
    return json(other, `sign ${file} --yes --submit`).id;
  }

  /** Sends the open form, and signs its request as each of the other signers. Returns the id of the new object. */
  async function send(page: Page, ...others: string[]): Promise<string> {
    await review(page);
    await confirm(page);
    let id = "";
    for (const member of others) {
      await expect.poll(() => run(member, "tasks --json"), { timeout: waitMs }).toContain("sign_draft");
      id = json(member, `approval give ${/ap-\w{26}/.exec(run(member, "tasks --json"))} --yes`).id;
    }
    return id;
  }

  beforeAll(async () => {
    market = rehearse("--market", "--clock", "scripted", "--time", "2026-06-01T09:00:00+08:00");
    browser = await startBrowser();
    // Region 11 is that of regulator-02.
    const owner = `--name Owner --oid ${ownerOid} --kind provider --region 11`;
    run("owner", `org init ${owner}`);
    run("owner", `context set --node ${market.url} --trust ../../policy.txt --clock scripted`);
    const { key, possession } = json("owner", `key show officer --possession ${ownerOid}`);
    run("exchange-a", `submit org register ${owner} --first-key ${key} --possession ${possession} --yes`);
    for (const usage of ["cdo", "finance"]) run("owner", `submit key add ${usage} --yes`);
    asset = json("owner", "submit asset --title Buses --content policy.txt --region 11").id;
    run("registrar", `submit certify notice ${asset}`);
    run(
      "registrar",
      `submit certify issue ${asset} --through 2028-12-31 --holders ${ownerOid}=1000000 --yes`,
    );
  }, slowMachineMs);
  afterEach(() => closePages(browser));
  afterAll(async () => {
    await browser?.close();
    market?.end();
    expect(errors).toEqual([]);
  }, slowMachineMs);

  test("an exclusive licence names its forum", async () => {
    const owner = await signIn("owner");
    const terms =
      "grant.terms.acts=view&grant.terms.purposes=research&grant.terms.to_s=2027-01-01&grant.terms.exclusivity=exclusive";
    await openPage(
      owner,
      `#/new/licence grant?grant.subject=${asset}&grant.licensee=${market.oid("buyer")}&${terms}`,
    );
    await owner.getByRole("combobox", { name: /^Arbitrator/ }).selectOption(market.oid("arbitrator"));
    grant = await send(owner, "buyer", "arbitrator");
    await openPage(owner, `#/object/grant/${grant}`);
    await sees(owner, /Arbitrator.*Arbitration/);
  });

  test("a transfer binds the reviewed state, and a draft without it cannot be signed", async () => {
    const owner = await signIn("owner");
    run("owner", `draft transfer ${asset} --to ${market.oid("vendor-b")} --right U --ppm 1000 -o bound.json`);
    const { records } = readDraft(readFileSync(join(market.directory, "bound.json"), "utf8"));
    const unbound = records.map(({ fields }) => encode(RecordMessage, { ...fields, expects: [] }));
    const buffer = Buffer.from(writeDraft(newDraft(market.chainId, unbound)));
    await openPage(owner, "#/draft");
    await owner
      .getByLabel("Open draft file")
      .setInputFiles({ name: "draft.json", mimeType: "application/json", buffer });
    await expect(confirm(owner)).rejects.toThrow("not bound to the current state");

    await openPage(owner, `#/new/transfer?transfer.subject=${asset}&transfer.right=use`);
    await owner.getByRole("combobox", { name: /^Organisation/ }).selectOption(market.oid("vendor-b"));
    await owner.getByLabel("Share").fill("10");
    await send(owner, "vendor-b");
    await owner.getByText("Details", { exact: true }).click();
    await sees(owner, "Reviewed state");
  });

  test("the forum signs a revocation instead of the licensee", async () => {
    const owner = await signIn("owner");
    await openPage(owner, `#/object/grant/${grant}`);
    await owner.getByRole("button", { name: "More actions" }).click();
    await owner.getByRole("link", { name: /^Revoke a licence/ }).click();
    await owner.getByLabel(/^Reason/).fill("Ruling 7");
    await owner
      .getByRole("combobox", { name: /^Arbitrator or regulator/ })
      .selectOption(market.oid("arbitrator"));
    await send(owner, "arbitrator");
    expect(run("buyer", `show ${grant}`)).toContain("Ruling 7");
  });

  test("the exchange signs a deposit's correction", async () => {
    const { id } = json(
      "bank",
      `submit funds-in ${ownerOid} --amount 900.00 --reference T --value-date 2026-06-01 --yes`,
    );
    const bank = await signIn("bank");
    await openPage(
      bank,
      `#/new/deposit correct?correct.deposit=${id}&correct.amount_minor=800&correct.reason=Typo`,
    );
    await send(bank, "exchange-a");
    expect(run("bank", `show ${id}`)).toContain("800.00");
  });

  test("an exchange suspends its member, and reinstates it", async () => {
    run("exchange-a", `submit org suspend ${ownerOid} --reason Arrears --yes`);
    await sees(await signIn("owner", { locale: "zh-CN" }), /本机构已被.+暂停资格/);
    const exchange = await signIn("exchange-a");
    await openPage(exchange, "#/members?status=suspended_at_exchange");
    await expectRows(exchange, "Directory", [/^Owner .* suspended at its exchange$/i]);
    await follow(exchange, "Owner");
    await sees(exchange, /cannot trade there\.\s*Arrears/);
    await follow(exchange, "Reinstate");
    await send(exchange);
    await openPage(exchange, `#/object/org/${ownerOid}`);
    await sees(exchange, /Reinstated at an exchange.*Suspended at an exchange/);
  });

  test("a superior stops one seizure, and a deadline carries out others", async () => {
    cosign("decide parameter notice 2 --signer regulator", "exchange-a", "regulator");
    const announce = (target: string, property: string) => {
      const order = json(
        "regulator-02",
        `submit freeze ${target} --reason Inquiry --document policy.txt --yes`,
      ).id;
      const line = `draft seize ${order} ${property} --from ${ownerOid} --to @merchant --document policy.txt`;
      return { order, seizure: cosign(line, "regulator-02", "merchant") };
    };
    announce(ownerOid, "--amount 30.00");
    announce(asset, "--right H --ppm 400000");
    const owner = await signIn("owner");
    await sees(owner, "Contest the announced seizure");
    await openPage(owner, `#/title/${asset}`);
    await expectRows(owner, "Seizures", [/40% .* Announced/]);
    expect(run("owner", `title ${asset}`)).toMatch(
      /unverified:[\s\S]*Seizure \S+ of 40% .*: announced, with a notice/,
    );
    run("exchange-a", "clock advance --by 3d");
    await openPage(owner, `#/title/${asset}?tab=history`);
    await owner
      .getByRole("row", { name: /Share seized/ })
      .locator("a[href^='#/regulatory-orders/']")
      .click();
    await expectRows(owner, "Seizures", [/40% .* Carried out$/]);
    await openPage(owner, `#/account/avail/${ownerOid}/${market.oid("exchange-a")}/CNY`);
    await owner.locator(".proof-matches").waitFor();
    await follow(owner, "View seizure");
    await sees(owner, /Carried out.*Deadline processing/);

    const { order, seizure } = announce(asset, "--right O");
    const superior = await signIn("regulator");
    await sees(superior, "Review the announced seizure");
    await openPage(superior, `#/tasks/${seizure}/review_seizure`);
    await sees(superior, /Announced\s*Notice period through 8\sJune/);
    expect(await barriers(superior)).toEqual([]);
    await follow(superior, "Lift freeze");
    await superior.getByLabel("Reason for lifting").fill("Unfounded");
    await send(superior);
    await openPage(superior, `#/regulatory-orders/${order}`);
    await sees(superior, "Will not be carried out");
    expect(run("owner", `title ${asset}`)).toContain("will not be carried out");
    run("exchange-a", "clock advance --by 5d");
    expect(json("owner", `title ${asset}`).unexecuted_seizures).toMatchObject([
      { id: seizure, fields: { stopped_with: expect.any(String) } },
    ]);
    await openPage(superior, `#/case/${asset}?tab=timeline`);
    await sees(superior, /Seizure announced.*Rights seized.*Seizure stopped/);

    run("owner", `history ${seizure} -o seizure.html`);
    await owner.goto(inject("verifier"));
    await owner.setInputFiles(
      "input[type=file]",
      ["seizure.html", "policy.txt"].map((name) => join(market.directory, name)),
    );
    await sees(owner, /Announced.*Stopped/);
  });

  test("an exchange without a node proposes a parameter, and sees a grace period until it ends", async () => {
    const exchange = await signIn("exchange-05");
    await openPage(exchange, "#/new/Resolution.propose");
    await exchange.locator("main form select").first().selectOption("propose.parameter");
    await exchange
      .getByRole("combobox", { name: /^Parameter/ })
      .selectOption({ label: "Gap between blocks that is an outage (ms)" });
    await exchange.getByLabel(/^New value/).fill("600000");
    await send(exchange);
    await exchange.locator("[data-result=accepted]").waitFor();

    cosign("decide stop HOLD --for 1h", "exchange-a", "regulator");
    await openPage(exchange, "#/tasks");
    const banner = exchange.getByText("response periods that were running");
    await banner.waitFor();
    run("exchange-a", "clock advance --by 5d");
    await banner.waitFor({ state: "detached" });
  });
});
