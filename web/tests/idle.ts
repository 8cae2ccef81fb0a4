// Fails a wait once the browser has been idle for a while, long before the wait's timeout.
//
// Only idle time counts, so a slow machine gets as long as it needs. The count pauses while any open page has a request in
// flight, or computes on its main thread or in a worker. A background poll therefore costs only its own duration. The count
// restarts when a page shows content that this wait has not seen. Figures are ignored, because clocks tick for ever.

import { hash } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type { Browser, BrowserContext, Page, Request } from "playwright-core";
import { expect, vi } from "vitest";

const { CIRCULA_IDLE_MS: idleSetting } = process.env;

/** It must exceed the refresh interval of any content that a test waits for. */
export const idleLimit = { ms: Number(idleSetting ?? 20_000) };

class IdleError extends Error {}

/** The open pages, each with its unanswered requests. */
const pages = new Map<Page, Set<Request>>();

/** Applies the idle limit to Playwright's waits, `expect.poll` and `vi.waitFor`. The last two default to `timeoutMs`. */
export function failWhenIdle(browser: Browser | BrowserContext, timeoutMs: number): void {
  const watch = (context: BrowserContext) =>
    context.on("page", (page) => {
      trackRequests(page);
      limitWaits(page, pageWaits);
      limitWaits(page.locator("html"), locatorWaits);
    });
  if ("contexts" in browser) browser.on("context", watch);
  else watch(browser);
  limitPolls(timeoutMs);
}

function trackRequests(page: Page): void {
  const pending = new Set<Request>();
  pages.set(page, pending);
  page.on("close", () => pages.delete(page));
  page.on("request", (request) => {
    // The previous document's requests may end without an event.
    if (request.isNavigationRequest()) pending.clear();
    const isLongPoll = /[?&]wait_ms=/.test(request.url());
    if (!isLongPoll) pending.add(request);
  });
  // A request ends with its response's headers, so that a stream is not work.
  page.on("response", (response) => pending.delete(response.request()));
  page.on("requestfailed", (request) => pending.delete(request));
}

/** Runs in a page or worker. It queues behind many tasks, to notice computations that yield. Tests may fake timers. */
function yieldToWork(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  return new Promise((done) => {
    port1.onmessage = ({ data: left }) => (left > 0 ? port2.postMessage(left - 1) : done(port1.close()));
    port2.postMessage(50);
  });
}

/** Resolves once the page and its workers have stopped computing. */
async function contentOf(page: Page): Promise<string> {
  await Promise.all([page.evaluate(yieldToWork), ...page.workers().map((one) => one.evaluate(yieldToWork))]);
  // The signing app's body has megabytes of script, and hashing it every second would slow the whole test.
  const html = await page.evaluate(() => (document.getElementById("pages") ?? document.body).outerHTML);
  return hash(
    "sha256",
    html.replace(/\w+/g, (word) => (/\d/.test(word) ? "0" : word)),
  );
}

/** Measures the idle time of one wait. Most waits end before its first sample. */
class IdleTimer {
  readonly #limitMs = idleLimit.ms;
  readonly intervalMs = this.#limitMs / 20;
  readonly #seen = new Set<string>();
  #idleMs = 0;
  #sampledAt = performance.now();

  /** Takes a sample if one is due. Without an open page, the limit is never reached. */
  async hasExpired(): Promise<boolean> {
    const elapsedMs = performance.now() - this.#sampledAt;
    if (elapsedMs < this.intervalMs) return false;
    if (pages.size === 0 || [...pages.values()].some((pending) => pending.size > 0)) {
      this.#sampledAt = performance.now();
      return false;
    }
    // A page that navigates or closes has no content.
    const contents = await Promise.all([...pages.keys()].map((page) => contentOf(page).catch(() => "")));
    if (contents.some((content) => !this.#seen.has(content))) this.#idleMs = 0;
    // A long gap means that this process was blocked, and did not watch the pages.
    else this.#idleMs += Math.min(elapsedMs, this.#limitMs / 5);
    for (const content of contents) this.#seen.add(content);
    this.#sampledAt = performance.now();
    return this.#idleMs >= this.#limitMs;
  }

  error(awaited: string, cause: unknown): IdleError {
    const addresses = [...pages.keys()].map((page) => page.url().replace(/(#\/sign-in).*/, "$1"));
    return new IdleError(
      `The browser was idle for ${this.#limitMs / 1000} s while waiting for ${awaited}\n` +
        `Open pages: ${addresses.join(", ")}`,
      { cause },
    );
  }
}

/** The methods that wait, by the position of their options. */
type Waits = readonly (readonly string[])[];

const words = (text: string) => text.split(/\s+/);

const elementWaits: Waits = [
  words(`check click dblclick focus hover innerHTML innerText inputValue isChecked isDisabled isEditable isEnabled tap
    textContent uncheck`),
  words("fill getAttribute press selectOption setChecked setInputFiles"),
];

const locatorWaits: Waits = [
  words(
    "ariaSnapshot blur boundingBox clear elementHandle screenshot scrollIntoViewIfNeeded selectText waitFor",
  ),
  words("dragTo drop pressSequentially"),
  words("dispatchEvent evaluate evaluateHandle waitForFunction"),
].map((names, position) => [...names, ...(elementWaits[position] ?? [])]);

/** A page's element methods take a selector first. */
const pageWaits: Waits = [
  words("goBack goForward reload"),
  words("goto waitForEvent waitForLoadState waitForRequest waitForResponse waitForSelector waitForURL"),
  words("waitForFunction"),
].map((names, position) => [...names, ...(elementWaits[position - 1] ?? [])]);

const limited = new WeakSet<object>();

/** Playwright does not export its classes, so this takes an instance. */
function limitWaits(instance: object, waits: Waits): void {
  const prototype = Object.getPrototypeOf(instance);
  if (limited.has(prototype)) return;
  limited.add(prototype);
  for (const [position, names] of waits.entries()) {
    for (const name of names) {
      const original = prototype[name];
      prototype[name] = async function (this: object, ...given: unknown[]) {
        const values = Array.from({ length: position }, (_, at) => given[at]);
        const last = given[position];
        const options = typeof last === "function" ? { predicate: last } : (last as object | undefined);
        const timer = new IdleTimer();
        const stop = new AbortController();
        const { signal } = stop;
        const watch = async () => {
          do await sleep(timer.intervalMs, undefined, { signal });
          while (!(await timer.hasExpired()));
          stop.abort("idle");
        };
        watch().catch(() => undefined); // The wait ended first.
        try {
          return await original.call(this, ...values, { signal, ...options });
        } catch (fault) {
          if (!signal.aborted) throw fault;
          const receiver = waits === pageWaits ? "page" : String(this);
          throw timer.error(`${receiver}.${name}(${values[0] ?? ""})`, fault);
        } finally {
          stop.abort();
        }
      };
    }
  }
}

interface RetryOptions {
  readonly timeout?: number;
  readonly interval?: number;
  readonly message?: string;
}

/** Replaces Vitest's polling, which cannot be cancelled. */
function limitPolls(timeoutMs: number): void {
  async function retry<Value>(
    attempt: () => Value,
    awaited: unknown,
    { timeout = timeoutMs, interval = 50 }: RetryOptions,
  ): Promise<Awaited<Value>> {
    const deadline = performance.now() + timeout;
    const timer = new IdleTimer();
    for (let isIdle = false; ;) {
      try {
        return await attempt();
      } catch (fault) {
        if (fault instanceof IdleError || performance.now() > deadline) throw fault;
        if (isIdle) throw timer.error(`${awaited}: ${(fault as Error).message}`, fault);
      }
      await sleep(interval);
      // Sampling between attempts keeps their own computation from counting as the page's work.
      isIdle = await timer.hasExpired();
    }
  }

  const poll = (read: () => unknown, options: RetryOptions = {}, isNegated = false): object =>
    new Proxy(
      {},
      {
        get(_, matcher) {
          if (matcher === "not") return poll(read, options, !isNegated);
          return (...expected: unknown[]) => {
            const attempt = async () => {
              const assertion = expect(await read(), options.message);
              const target = isNegated ? assertion.not : assertion;
              await Reflect.apply(Reflect.get(target, matcher), target, expected);
            };
            return retry(attempt, read, options);
          };
        },
      },
    );
  expect.poll = poll as typeof expect.poll;
  vi.waitFor = (attempt, options = {}) =>
    retry(attempt, attempt, typeof options === "number" ? { timeout: options } : options);
}
