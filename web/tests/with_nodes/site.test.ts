// The site on a production deployment. Within a group, each test continues from the one before it.
import { describe } from "vitest";
import { program } from "../../../sdk/js/tests/client/rehearsal.ts";
import { chromiumPath, slowMachineMs } from "../browser.ts";
import account from "./site/account.ts";
import application from "./site/application.ts";
import benchmark from "./site/benchmark.ts";
import { useDeployment } from "./site/deployment.ts";
import journey from "./site/journey.ts";
import members from "./site/members.ts";
import oldBrowser from "./site/old_browser.ts";
import people from "./site/people.ts";
import released from "./site/released.ts";
import shopping from "./site/shopping.ts";
import visitor from "./site/visitor.ts";

describe.skipIf(!program || !chromiumPath)("site (needs CIRCULA_BIN)", { timeout: 3 * slowMachineMs }, () => {
  useDeployment();
  describe("journey with SM2 in Chinese", () => journey("sm2", "zh-CN"));
  describe("journey with Ed25519 in English", () => journey("ed25519", "en-GB"));
  describe("account settings", account);
  describe("seller's application", application);
  describe("visitor", visitor);
  describe("shopping", shopping); // while the exchange has only one key of each kind
  describe("existing members", members);
  describe("people", people);
  describe("Chromium 102", oldBrowser);
  describe("release 0.5.0", released);
  if ("CIRCULA_BENCHMARK" in process.env) describe.each(["ed25519", "sm2"])("benchmark with %s", benchmark);
});
