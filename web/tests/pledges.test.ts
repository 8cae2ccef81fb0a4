import { test } from "vitest";
import { status, subject } from "./answers.ts";
import { describePages } from "./browser.ts";
import { expectRows } from "./rows.ts";

describePages("the pledges", (pages) => {
  test("of a regional regulator are the public ones that it may read", async () => {
    const fields = { subject: "as-1", right: "use", ppm: 250_000, status: "open", maturity_s: "4102444800" };
    const page = await pages.open("#/sign-in/abc?next=%23/pledges", {
      "/v1/status": { ...status, rules: { in_force: 5 } },
      "/v1/clock": { ledger_time_ms: status.ledger_time_ms },
      "/v1/whoami": { oid: "R", name: "Bureau", kinds: ["regulator"], reads: "supervised" },
      "/v1/subjects?prefix=pledged/&view=1&limit=1000": {
        subjects: [subject("pledged/as-1", { pledges: [{ pledge: "pl-1" }, { pledge: "pl-elsewhere" }] })],
      },
      "/v1/subjects/pledge/pl-1": subject("pledge/pl-1", {
        ...fields,
        secured_minor: "500",
        currency: "CNY",
      }),
    });
    await page.getByText("Active pledges with a party in your region and industry.").waitFor();
    await expectRows(page, "Active pledges", [/^Right to use · 25% .* Active$/]);
  });
});
