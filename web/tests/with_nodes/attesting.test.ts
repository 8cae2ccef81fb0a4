// Attestations on the command line, in the API and in the generic pages.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { isoDay } from "../../src/time.ts";
import { chromiumPath, slowMachineMs, startBrowser, waitMs } from "../browser.ts";
import { newPerson } from "./people.ts";
import { confirm } from "./signing.ts";

describe.skipIf(!program)("attestations (needs CIRCULA_BIN)", { timeout: slowMachineMs }, () => {
  let market: Rehearsal;
  let asset: string;
  const run = (member: string, line: string, ...more: string[]) =>
    market.run(...line.split(" "), ...more, "--home", `homes/${member}`);
  const title = (member: string) => run(member, `title ${asset}`);
  const eventually = (read: () => string) => expect.poll(read, { timeout: waitMs });

  function assess(kind: string, ...options: string[]): void {
    run("assessor", `draft attest ${kind} ${asset} --document policy.txt -o ${kind}.json`, ...options);
    const [id] = /\bap-\w{26}/.exec(run("assessor", `approval ask ${kind}.json --yes`)) ?? [];
    run("provider", `approval give ${id} --yes`);
  }

  beforeAll(() => {
    market = rehearse();
    const soon = isoDay(Date.now() + 10 * 86_400_000);
    const scores = "规范性,99\n完整性,98\n准确性,97.5\n一致性,96\n时效性,95\n可访问性,94\n";
    writeFileSync(join(market.directory, "scores.csv"), scores);
    asset = JSON.parse(
      run("provider", "submit asset --title Buses --content scores.csv --json --standards", "ISO/IEC 25012"),
    ).id;
    run(
      "regulator",
      "submit attest credential @assessor --for quality,conformity,valuation --document policy.txt --yes",
    );
    run("provider", `submit attest cdo --document policy.txt --through ${soon} --yes`);
    assess("quality", "--figures", "scores.csv", "--through", soon);
    assess("conformity", "--standard", "GB/T 36344-2018");
    assess("valuation", "--value", "3000000.00", "--methods", "cost,income");
  }, slowMachineMs);
  afterAll(() => market?.end(), slowMachineMs);

  test("a title shows its standards and scores to all, and a valuation only to its parties", async () => {
    await eventually(() => title("provider")).toContain("3,000,000.00");
    const text = title("buyer");
    expect(text).toMatch(
      /claimed by the applicant: "ISO\/IEC 25012"\n +Attested standards.*\n +"GB\/T 36344-2018"\n/,
    );
    expect(text).toContain("accuracy 97.5%");
    expect(text).not.toContain("Valuation");
    const filing = `show filing/${asset}/valuation/@provider`;
    expect(run("assessor", filing)).toContain("3,000,000.00");
    expect(run("provider", filing)).not.toContain("This title");
    expect(() => run("buyer", filing)).toThrow(/E_NOT_PARTY/);

    run("assessor", `submit attest revoke valuation ${asset} --reason outdated --yes`);
    await eventually(() => title("provider")).toMatch(/REVOKED by @assessor: "outdated"\n.*Earlier entries/);
  });

  test("a draft that overrides a regulator's revocation asks for its signature", () => {
    run("buyer", "submit attest cdo --document policy.txt --yes");
    run("regulator", "submit attest revoke cdo @buyer --reason vacant --yes");
    expect(run("buyer", "draft attest cdo --document policy.txt -o again.json")).toContain(
      "Required signer: @regulator",
    );
  });

  test.skipIf(!chromiumPath)("the client is reminded to renew, and the issuer revokes", async () => {
    await eventually(() => run("provider", "tasks")).toContain(`${asset}/quality`);
    const browser = await startBrowser();
    const errors: string[] = [];
    const signIn = (member: string) =>
      newPerson(browser, market, member, (error) => errors.push(error), { locale: "en-GB" });
    try {
      const client = await signIn("provider");
      await client.go(`#/tasks/${asset}%2Fquality/renew_attestation`);
      await client.page.getByText("or another accredited assessor").waitFor();
      await client.go(`#/tasks/${market.oid("provider")}%2Fcdo/renew_attestation`);
      await client.page.getByRole("link", { name: "Renew", exact: true }).click();
      await client.page.getByRole("heading", { name: /^Appoint a Chief Data Officer/ }).waitFor();

      const { page, go, press } = await signIn("assessor");
      const address = `#/object/attestation/${asset}/conformity/GB_T~36344-2018`;
      await go(address);
      await page.getByRole("link", { name: "Revoke", exact: true }).click();
      await page.getByLabel("Reason").fill("Sampling error");
      await press("Review");
      await confirm(page);
      await go(address);
      await page.locator(".badge", { hasText: /revoked/i }).waitFor();
      expect(errors).toEqual([]);
    } finally {
      await browser.close();
    }
  });
});
