// The Import page on chains that have not upgraded their rules.
import { describe, expect, test } from "vitest";
import { program } from "../../../sdk/js/tests/client/rehearsal.ts";
import { chromiumPath, slowMachineMs } from "../browser.ts";
import { importFixture } from "./importing.ts";

describe.skipIf(!program || !chromiumPath).each(["1", "2"])(
  "import under rules %s (needs CIRCULA_BIN)",
  (rules) => {
    const { run, upToDate, write, importer, oid } = importFixture("--rules", rules);

    test("products are listed, and rows that need newer rules have a problem", {
      timeout: slowMachineMs,
    }, async () => {
      const { go, check, press, sign, sees, shows, download } = await importer("provider", "catalogue");
      const open = async (kind: string, ...lines: string[]) => {
        await go(`#/import/${kind}`);
        await sees("drop it on this page");
        await check(write(`${kind}.csv`, ...lines));
      };
      const register = async (kind: string, ...lines: string[]) => {
        await open(kind, ...lines);
        await sign("Apply for registration");
        run("registrar", `import ${kind} ${await download("Download rows")} -y`);
      };
      await open("catalogue", "Code,Name", "A,Roads");
      await sees("Catalogue entries require rules 3");

      await register("assets", "Title,Content digest", `Roads,${"ab".repeat(32)}`);
      await register(
        "products",
        "Title,Price,Description,Source assets,Exchange",
        `Index,10,Speeds,Roads,${oid("exchange-a")}`,
      );
      await press("Check again");
      await sign("Register revenue agreements");
      await sign("List products");
      run("exchange-a", `import sign ${await download(/^list-/)} -y`);
      expect(upToDate("provider", "products products.csv")).toBe(1);

      await open("assets", "Title,Summary", "Roads,Hourly readings");
      if (rules === "1") {
        await sees("rules 2");
        await shows("With problems", "1");
      } else {
        await sign("Submit changes");
        await shows("Waiting", "1");
      }
    });
  },
);
