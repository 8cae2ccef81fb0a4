import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { nodes, status, subject } from "./answers.ts";
import { barriers, describePages } from "./browser.ts";

const recorded = (name: string) => readFileSync(new URL(`recorded/${name}`, import.meta.url), "utf8");
const seconds = (day: string) => String(Date.parse(`${day}T00:00:00+08:00`) / 1000);
const fields = {
  asset: "as-7k2m",
  registrar: "91990000000000008X",
  issued_at_s: seconds("2026-01-05"),
  valid_to_s: seconds("2029-01-04"),
  revoked: false,
  revoked_at_s: "0",
};
const rights = { rights: ["holding", "use"], national_no: "", remarks: [] };

function answers(certificate: object, restriction?: object) {
  return {
    "/v1/restrictions": {
      restrictions: restriction ? [{ kind: "asset", id: "as-7k2m", ...restriction }] : [],
    },
    "/v1/status": status,
    "/v1/nodes": nodes,
    "/v1/clock": { ledger_time_ms: status.ledger_time_ms },
    "/v1/subjects/certificate/R1-2026-000007-M": subject("certificate/R1-2026-000007-M", {
      ...fields,
      ...certificate,
    }),
    "/v1/subjects/asset/as-7k2m": subject("asset/7k2m", { description: { title: "Tide tables" } }),
    "/v1/subjects/title/as-7k2m": subject("title/7k2m", rights),
    "/v1/subjects/right/as-7k2m/H": subject("right/7k2m/H", {
      holders: [{ oid: "91990000000000007T", ppm: 1_000_000 }],
    }),
    "/v1/subjects/org/91990000000000007T": subject("org/91990000000000007T", {
      profile: { name: "Harbour Data" },
    }),
    "/v1/subjects/org/91990000000000008X": subject("org/91990000000000008X", {
      profile: { name: "Coast Registrar" },
    }),
  };
}

describePages("a certificate", (pages) => {
  const verdict = async (certificate: object, restriction?: object) => {
    const page = await pages.open("#/certificate/R1-2026-000007-M", answers(certificate, restriction), {
      width: 390,
    });
    const said = await page.locator("main .banner").first().innerText();
    expect(await page.getByText("Current holders").count()).toBe(/^(Valid|Frozen)/.test(said) ? 1 : 0);
    // This node has no proofs.
    expect(await page.locator("main .banner[data-tone=valid]").count()).toBe(0);
    await page.context().close();
    return said.replaceAll(/\s+/g, " ");
  };

  test("says whether it is valid by the ledger's time", async () => {
    expect(await verdict({})).toBe(
      "Valid This certificate is valid until 3 January 2029. This result is reported by the node, unverified.",
    );
    expect(await verdict({ valid_to_s: seconds("2026-12-22") })).toContain(
      "Expired This certificate was valid until 21 December 2026",
    );
    const revoked = { revoked: true, revoked_at_s: seconds("2026-03-01") };
    expect(await verdict(revoked)).toContain("revoked or deregistered on 1 March 2026");
    const freeze = { target: "as-7k2m", reg_order: "ro-1", regulator: fields.registrar, inherited: false };
    expect(await verdict({}, { code: "E_FROZEN", freeze })).toContain("Frozen This title cannot be sold");
  });

  test("shows an answer that the node has altered as one that does not match its proof", async () => {
    const certificate = JSON.parse(recorded("certificate.json"));
    const proven = {
      ...answers({}),
      [`/v1/subjects/certificate/${certificate.id}`]: certificate,
      [`/v1/subjects/product/${certificate.fields.asset}`]: subject("product/1", { title: "Tide tables" }),
      [certificate.proof]: recorded("certificate.bundle.json"),
      "/v1/policy": recorded("policy.txt"),
    };
    const honest = await pages.open(`#/certificate/${certificate.id}`, proven);
    // Only the certificate has a recorded proof.
    await honest.getByText("5 of 6 proofs not checked").waitFor();
    await honest.getByText("This certificate").waitFor();

    certificate.fields.valid_to_s = String(BigInt(certificate.fields.valid_to_s) + 86400n);
    const altered = await pages.open(`#/certificate/${certificate.id}`, proven);
    await altered.getByText("Does not match its proof").waitFor();
    expect(await altered.getByText("This certificate").count()).toBe(0);
    expect(await barriers(altered)).toEqual([]);
  });

  test("names what it is for and who issued it, and refuses an unknown number", async () => {
    const page = await pages.open("#/certificate", answers({}));
    await page.getByRole("button", { name: "Check", exact: true }).click();
    await page.getByText("Enter the number printed on the certificate").waitFor();
    await page.getByLabel("Certificate number").fill(" ｒ1-2026-000007-m ");
    await page.keyboard.press("Enter");
    await page.getByText("Tide tables").waitFor();
    await page.getByText("Coast Registrar").waitFor();
    await page.getByText("Harbour Data 100%").waitFor();
    expect(await barriers(page)).toEqual([]);
    const none = await pages.open("#/certificate/R1-2026-000008-M", answers({}));
    await none.getByRole("alert").getByText("No certificate has this number").waitFor();
  });
});
