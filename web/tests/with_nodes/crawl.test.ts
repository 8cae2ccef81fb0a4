// Crawls every route of the demo in English. crawl_chinese.test.ts repeats the crawl in Chinese.
import { describe } from "vitest";
import { chromiumPath, slowMachineMs } from "../browser.ts";
import { useDemo } from "./demo/fixture.ts";
import { crawl } from "./demo/pages.ts";
import { program } from "./demo.ts";

describe.skipIf(!program || !chromiumPath)(
  "every route of the demo (needs chromium and CIRCULA_BIN)",
  { timeout: slowMachineMs },
  () => {
    useDemo("en");
    crawl("en-GB");
  },
);
