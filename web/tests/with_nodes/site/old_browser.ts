// A customer and a verifier in the oldest engine that the pages support.
import { spawn } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout } from "node:timers/promises";
import { expect, inject, onTestFinished, test } from "vitest";
import { waitMs } from "../../browser.ts";
import { mailed, mailsTo, site } from "./deployment.ts";
import { startDevice, useDevices } from "./devices.ts";
import { joinAndBuy, newCustomer } from "./steps.ts";

function startOldBrowser() {
  const downloads = join(site.directory, "old-downloads");
  mkdirSync(downloads, { recursive: true });
  const child = spawn(join(import.meta.dirname, "../../../../tests/site/old_browser.py"), [downloads], {
    stdio: ["pipe", "pipe", "ignore"],
  });
  onTestFinished(() => void child.kill());
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  async function run(script: string): Promise<unknown> {
    child.stdin.write(`${JSON.stringify(script)}\n`);
    const { result, errors } = JSON.parse((await lines.next()).value ?? "");
    expect(errors).toEqual([]);
    return result;
  }
  // Not vi.waitFor(), which gives up when Playwright's browsers are idle.
  async function eventually(step: () => unknown): Promise<unknown> {
    for (const end = Date.now() + waitMs; ; await setTimeout(250)) {
      try {
        return await step();
      } catch (fault) {
        if (Date.now() > end) throw fault;
      }
    }
  }
  /** Runs `action` with the first visible `one` that has the text. */
  const find = (selector: string, text: RegExp, action = "") =>
    eventually(async () => {
      const shown = await run(`(() => {
        const all = [...document.querySelectorAll(${JSON.stringify(selector)})];
        const one = all.find((one) => one.offsetParent && !one.disabled && ${text}.test(one.innerText));
        if (!one) return document.body.innerText;
        ${action};
        return true;
      })()`);
      expect(shown, `${selector} ${text}`).toBe(true);
    });
  const type = (label: RegExp, text: string) =>
    find(
      "label",
      label,
      `one.control.value = ${JSON.stringify(text)}; one.control.dispatchEvent(new Event("input", { bubbles: true }));
       setTimeout(() => one.control.form.requestSubmit(), 100)`,
    );
  const press = (name: RegExp) => find("main button", name, "one.click()");
  const downloaded = () => readdirSync(downloads).map((name) => readFileSync(join(downloads, name), "utf8"));
  return { run, find, type, press, eventually, downloaded };
}

export default function tests(): void {
  useDevices();

  test("a buyer signs in, downloads and accepts its delivery", async () => {
    const customer = await newCustomer();
    const delivery = await joinAndBuy(await startDevice("modern"), customer);
    const earlier = (await mailsTo(customer.mail)).length;
    const { run, find, type, press, eventually, downloaded } = startOldBrowser();
    await run(`${site.url}/#/sign-in?next=${encodeURIComponent(new URL(delivery).hash)}`);
    await type(/^(Email|电子邮箱)$/, customer.mail);
    expect(await run("navigator.userAgent")).toContain("Chrome/102.");
    await type(/^(Mailed code|验证码)$/, await mailed(customer.mail, /(?<![\w-])\d{6}(?![\w-])/, earlier));
    await type(/^(Password|密码)$/, customer.password);
    await press(/^(Download|下载)$/);
    await eventually(() => expect(downloaded()).toEqual([site.data]));
    await find("main form .primary", /./, "one.click()");
    await find(".draft .confirmation .primary", /./, "one.click()");
    await find("[data-result=accepted]", /./);
    expect(await run("document.getElementById('outdated')?.offsetHeight ?? 0")).toBe(0);
  });

  test("verify.html proves an income", async () => {
    const { run, find } = startOldBrowser();
    const files = ["history.bundle.json", "policy.txt"].map((name) => {
      const text = readFileSync(join(import.meta.dirname, "../../../../tests/vectors/proofs", name), "utf8");
      return `chosen.items.add(new File([${JSON.stringify(text)}], "${name}"));`;
    });
    await run(inject("verifier"));
    await find(
      "h1",
      /./,
      `const chosen = new DataTransfer(), input = document.querySelector("[type=file]"); ${files.join("")}
       input.files = chosen.files; input.dispatchEvent(new Event("change", { bubbles: true }))`,
    );
    await find(".finding", /976\.50/);
  });
}
