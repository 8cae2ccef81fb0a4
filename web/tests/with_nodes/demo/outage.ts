import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { barriers } from "../../browser.ts";

import { demo, output, services, signIn } from "./fixture.ts";

const languages = [
  {
    locale: "en-GB",
    away: /Node 3 is unreachable/,
    stopped: /The ledger has stopped.*Start or reconnect/,
    impact: "The chain has stopped",
  },
  {
    locale: "zh-CN",
    away: /节点 3 无法连接/,
    stopped: /账本已停止运行.*请启动或重新连接/,
    impact: "链已停止",
  },
] as const;

export default function tests(): void {
  test("the demo summarises its checks, and its suggested commands work", () => {
    expect(output).toMatch(/^\d+ passed, 0 failed$/m);
    expect(output).not.toContain("Receipt verifies offline");
    expect(demo.run("buyer", "clock")).toContain("2023-07-31");
    for (const command of output.match(/^ {2}(?!http|Recovery code).+/gm) ?? [])
      execFileSync("sh", ["-c", command]);
    expect(demo.run("exchange-a", "clock")).toContain("2023-08-07");
  });

  test("an outage appears on an operator's open page, with the first remedy", async () => {
    const pages = await Promise.all(languages.map(({ locale }) => signIn("exchange-a", locale, "month")));
    demo.kill(3);
    for (const [at, say] of languages.entries())
      await (pages[at] as Page).locator(".outage").getByText(say.away).waitFor();
    demo.kill(4);
    for (const [at, say] of languages.entries()) {
      const page = pages[at] as Page;
      await page
        .locator(".outage [data-tone=down]")
        .filter({ hasText: say.stopped })
        .getByRole("link")
        .click();
      await page.locator("section").filter({ hasText: say.away }).getByText(say.impact).waitFor();
      expect(await barriers(page)).toEqual([]);
    }
  });

  test("`circula down` also stops the demo's services, and keeps its files", async () => {
    demo.run("exchange-a", "down", "--dir", demo.directory);
    await demo.ended;
    for (const origin of services) await expect(fetch(`${origin}/readyz`)).rejects.toThrow();
    expect(existsSync(demo.directory)).toBe(true);
  });
}
