import { execFileSync } from "node:child_process";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { barriers } from "../../browser.ts";

import { demo, output, picture, signIn } from "./fixture.ts";

const languages = [
  {
    locale: "en-GB",
    away: /Node 3 is unreachable/,
    whatToDo: "What to do",
  },
  {
    locale: "zh-CN",
    away: /节点 3 无法连接/,
    whatToDo: "处理办法",
  },
] as const;

export default function tests(): void {
  test("the demo summarises its checks, and its suggested commands work", () => {
    expect(output).toMatch(/^\d+ passed, 0 failed$/m);
    expect(output).not.toContain("Receipt verifies offline");
    expect(demo.run("buyer", "clock")).toContain("2023-07-31");
    for (const command of output.match(/^ {2}(?!http).+/gm) ?? []) execFileSync("sh", ["-c", command]);
    expect(demo.run("exchange-a", "clock")).toContain("2023-08-07");
  });

  test("whoever runs a node sees that another one is away, and what to do", async () => {
    const pages = await Promise.all(languages.map(({ locale }) => signIn("exchange-a", locale, "nodes")));
    demo.kill(3);
    for (const [at, say] of languages.entries()) {
      const page = pages[at] as Page;
      const section = page.locator("section").filter({ hasText: say.away });
      await section.getByText(say.whatToDo).waitFor();
      expect(await barriers(page)).toEqual([]);
      await picture(page, "nodes");
    }
  });
}
