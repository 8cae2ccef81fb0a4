// Runs the tests in demo/ against one `circula demo`. Files whose tests change the ledger run last.
import { describe } from "vitest";
import { chromiumPath, slowMachineMs } from "../browser.ts";
import { useDemo } from "./demo/fixture.ts";
import { program } from "./demo.ts";

const files = import.meta.glob<() => void>(["./demo/*.ts", "!./demo/{fixture,jargon}.ts"], {
  eager: true,
  import: "default",
});
const last = ["./demo/tasks.ts", "./demo/outage.ts"];

describe.skipIf(!program || !chromiumPath)(
  "the demo in a browser (needs chromium and CIRCULA_BIN)",
  { timeout: slowMachineMs },
  () => {
    useDemo("en");
    for (const [file, tests] of Object.entries(files).sort(([a], [b]) => last.indexOf(a) - last.indexOf(b)))
      describe(file, tests);
  },
);
