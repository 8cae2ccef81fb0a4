// After a restart from a backup, a member hands in a lost record's receipt, and the exchange answers.
import { resolve } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { program, rehearse, restartFromBackup } from "../../../sdk/js/tests/client/rehearsal.ts";
import { barriers, chromiumPath, slowMachineMs, startBrowser } from "../browser.ts";
import { newPerson } from "./people.ts";
import { startPortal } from "./portal.ts";

describe.skipIf(!program || !chromiumPath)(
  "lost records (needs CIRCULA_BIN)",
  { timeout: slowMachineMs },
  () => {
    test("a receipt becomes the exchange's task, and the member reads the answer", async () => {
      const market = rehearse();
      onTestFinished(market.end);
      const as = (member: string, ...words: string[]) => market.run(...words, "--home", `homes/${member}`);
      const addKey = (name: string): string =>
        JSON.parse(as("provider", "submit", "key", "add", name, "--yes", "--json", "--quiet")).receipt;
      for (const name of ["kept", "lost"]) as("provider", "key", "new", name, "--usage", "system");
      const receipts = { kept: addKey("kept"), lost: "" };
      await restartFromBackup(market, async () => {
        receipts.lost = addKey("lost");
      });
      as("exchange-a", "policy", "renew", "--recovery", "recovery.json", "--yes");
      onTestFinished((await startPortal(market)).stop);
      const browser = await startBrowser();
      onTestFinished(() => browser.close());
      const signIn = (member: string) =>
        newPerson(browser, market, member, (error) => expect.soft(error).toBe(""));

      const { page: member } = await signIn("provider");
      await member.getByRole("link", { name: "Hand in a receipt" }).click();
      const handIn = (file: string) =>
        member.getByLabel("Choose receipts").setInputFiles(resolve(market.directory, file));
      await handIn(receipts.kept);
      await member.getByText("the ledger still has this record").waitFor();
      await handIn(receipts.lost);
      await member.getByRole("cell", { name: "Not answered yet" }).waitFor();

      const clerk = await signIn("exchange-a");
      await clerk.go("#/inbox");
      await clerk.page.getByRole("main").locator("a[href='#/losses']").click();
      await clerk.press("Write an answer");
      await clerk.page.getByLabel("The exchange's answer").fill("Add the key <again>");
      expect(await barriers(clerk.page)).toEqual([]);
      await clerk.press("Send the answer");
      await clerk.page.getByRole("cell", { name: "Add the key <again>" }).waitFor();
      await handIn(receipts.lost);
      await member.getByRole("cell", { name: "Add the key <again>" }).waitFor();
    });
  },
);
