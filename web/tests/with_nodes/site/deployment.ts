// The deployment of tests/site. If CIRCULA_SITE names the directory of a running one, the tests use that.
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { beforeAll, expect, inject, vi } from "vitest";
import { slowMachineMs } from "../../browser.ts";

interface Site
  extends Record<"directory" | "url" | "node" | "connector" | "trust" | "product" | "data", string> {
  oids: Record<"exchange" | "bank" | "seller", string>;
  hasRelease: boolean;
  /** How far the deployment's clock is ahead. */
  aheadMs?: number;
}

const script = join(import.meta.dirname, "../../../../tests/site/run");
const { CIRCULA_SITE: running } = process.env;

export const site = {} as Site;

/** Runs an action of tests/site/actions.py. */
export async function act<Result = string>(...words: string[]): Promise<Result> {
  const { stdout } = await promisify(execFile)(script, [site.directory, ...words]).catch((fault) =>
    expect.fail(fault.message + fault.stdout),
  );
  return JSON.parse(stdout);
}

/** Returns the function that removes it. */
async function deploy(): Promise<() => Promise<void>> {
  const env = { ...process.env, CIRCULA_PAGES: inject("pages") };
  const child = spawn(script, [site.directory], { env, stdio: ["ignore", "pipe", "inherit"] });
  const ended = once(child, "exit");
  await Promise.race([once(child.stdout, "data"), ended]);
  if (child.exitCode !== null) throw new Error(`The deployment failed. See ${site.directory}/log.`);
  return async () => {
    child.kill();
    await ended;
    rmSync(site.directory, { recursive: true });
  };
}

/** `prepare` can put files into its directory first. */
export function useDeployment(prepare?: () => Promise<void>): void {
  beforeAll(async () => {
    site.directory = running ?? mkdtempSync(join(tmpdir(), "circula-site-"));
    await prepare?.();
    const remove = running ? undefined : await deploy();
    Object.assign(site, await act<Site>("describe"));
    return remove;
  }, slowMachineMs);
}

/** Of a staffed exchange, to a time in China such as "2027-02-02 10:00". Only devices that start later follow it. */
export async function passTime(until: string): Promise<void> {
  site.aheadMs = Math.round(1000 * (await act<number>("pass_time", until))) - Date.now();
}

export const mailsTo = (address: string) => act<string[]>("mails", address);

/** Waits for a match in the mails after the first `skipped`, and returns the newest. */
export function mailed(address: string, pattern: RegExp, skipped = 0): Promise<string> {
  const find = async () => {
    const mails = (await mailsTo(address)).slice(skipped);
    return (
      mails.map((text) => pattern.exec(text)?.[0]).findLast(Boolean) ?? expect.fail(`${pattern}: ${mails}`)
    );
  };
  return vi.waitFor(find, { interval: 500 });
}
