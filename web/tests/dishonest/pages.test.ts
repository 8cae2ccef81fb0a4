import type { Browser } from "playwright-core";
import { afterAll, beforeAll, describe } from "vitest";
import { program } from "../../../sdk/js/tests/client/rehearsal.ts";
import { chromiumPath, startBrowser } from "../browser.ts";
import { pageClients } from "./pages.ts";
import { testClients } from "./suite.ts";

describe.skipIf(!program || !chromiumPath)("pages behind a dishonest proxy (needs CIRCULA_BIN)", () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await startBrowser();
  });
  afterAll(() => browser?.close());
  testClients(pageClients(() => browser));
});
