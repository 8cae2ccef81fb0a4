import { execFileSync } from "node:child_process";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { program } from "../demo.ts";
import { newPerson, submitKeys } from "../people.ts";
import { confirm } from "../signing.ts";
import { defaultFills, openTask, review } from "../tasks.ts";

import { browser, complaints, demo, output } from "./fixture.ts";

export default function tests(): void {
  test.each<[string, string, ((page: Page) => Promise<void>)?]>([
    ["provider", "answer_order"],
    ["vendor-b", "deliver"],
    ["exchange-a", "settle"],
    ["buyer", "accept"],
    ["registrar", "issue"],
    ["bank", "pay"],
    ["regulator", "decide_instead", (page) => page.getByLabel("Reason").fill("No evidence")],
  ])(
    "%s completes a task with the printed link and key: %s",
    async (member, action, fill = defaultFills[action]) => {
      const [, key, link] = new RegExp(`${member}/keys/(\\w+)\\.pem\\)\\s+(\\S+)`).exec(output) ?? [];
      expect(link).toMatch(/^http:/);
      const run = (...words: string[]) => execFileSync(program, words, { encoding: "utf8" });
      const market = { directory: demo.directory, run };
      const { page } = await newPerson(browser, market, member, (about) => complaints.push(about), { link });
      await openTask(page, action);
      await fill?.(page);
      await review(page);
      await submitKeys(page, [join(demo.directory, "homes", member, "keys", `${key}.pem`)]);
      await confirm(page);
      await page.locator("[data-result=accepted]").waitFor();
    },
  );
}
