// Prints the CPU time of all browser processes from a notice's link to its verified task. The target is 2 seconds.
import { spawn } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { join } from "node:path";
import type { Duplex } from "node:stream";
import { onTestFinished, test } from "vitest";
import { chromiumPath, offlineOptions } from "../../browser.ts";
import { act, site } from "./deployment.ts";
import { startDevice, useDevices } from "./devices.ts";
import { joinAndBuy, mailedLink, newCustomer, placeOrder, visit } from "./steps.ts";

/** Runs in the page. */
function reportWhenShown(selector: string): void {
  localStorage.setItem("circula-session", "expired");
  const observer = new MutationObserver(
    () => document.querySelector(selector) && alert(observer.disconnect()),
  );
  observer.observe(document, { subtree: true, childList: true, attributes: true });
}

/** Without Playwright, for which the browser would record every request and response. */
function restartPhone() {
  const profile = `--user-data-dir=${join(site.directory, "profiles/phone")}`;
  const options = "--headless --no-sandbox --remote-debugging-pipe --window-size=390,844 --accept-lang=zh-CN";
  const browser = spawn(chromiumPath ?? "", [...offlineOptions, ...options.split(" "), site.trust, profile], {
    stdio: ["ignore", "ignore", "ignore", "pipe", "pipe"],
  });
  const [input, output] = browser.stdio.slice(3) as [Duplex, Duplex];
  onTestFinished(() => void input.destroy());
  const events = new EventEmitter();
  let rest = "";
  output.on("data", (data) => {
    const texts = (rest + data).split("\0");
    rest = texts.pop() ?? "";
    for (const { method = "reply", result } of texts.map((text) => JSON.parse(text)))
      events.emit(method, result);
  });
  const send = async (method: string, params = {}, sessionId?: string) => {
    input.write(`${JSON.stringify({ id: 1, method, params, sessionId })}\0`);
    return (await once(events, "reply"))[0];
  };
  return { send, usable: once(events, "Page.javascriptDialogOpening"), ended: once(browser, "exit") };
}

/** In a restarted browser, whose session has expired. */
async function measure(url: string, selector: string): Promise<void> {
  const { send, usable, ended } = restartPhone();
  const cpuSeconds = async () => {
    const { processInfo }: { processInfo: { cpuTime: number }[] } = await send("SystemInfo.getProcessInfo");
    return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
  };
  const { targetId } = await send("Target.createTarget", { url: "about:blank" });
  const { sessionId } = await send("Target.attachToTarget", { targetId, flatten: true });
  const source = `(${reportWhenShown})(${JSON.stringify(selector)})`;
  await send("Page.enable", {}, sessionId);
  await send("Page.addScriptToEvaluateOnNewDocument", { source }, sessionId);
  const before = await cpuSeconds();
  await send("Page.navigate", { url }, sessionId);
  await usable;
  process.stdout.write(`${((await cpuSeconds()) - before).toFixed(2)} s  ${url}\n`);
  await send("Page.handleJavaScriptDialog", { accept: true }, sessionId);
  void send("Browser.close");
  await ended;
}

export default function tests(scheme: string): void {
  useDevices();
  test("opening a notice", async () => {
    await act("restart", scheme);
    const customer = await newCustomer();
    const page = await startDevice("phone");
    const delivery = await joinAndBuy(page, customer);
    await visit(page, "#/catalogue");
    const contract = await mailedLink(customer, await act("offer", await placeOrder(page)));
    await page.context().close();
    for (let round = 0; round < 3; round += 1) {
      await measure(contract, ".confirmation .primary:enabled");
      await measure(delivery, "main:has(form) dd button .lucide-link");
    }
  });
}
