// Crawls every route of the Chinese demo.
import { describe } from "vitest";
import { chromiumPath, slowMachineMs } from "../browser.ts";
import { useDemo } from "./demo/fixture.ts";
import { crawl } from "./demo/pages.ts";
import { program } from "./demo.ts";

describe.skipIf(!program || !chromiumPath)(
  "every route of the Chinese demo (needs chromium and CIRCULA_BIN)",
  { timeout: slowMachineMs },
  () => {
    useDemo("zh");
    crawl("zh-CN");
  },
);
