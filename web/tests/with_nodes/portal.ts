// The exchange's portal for a test chain.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { vi } from "vitest";
import { program, type Rehearsal } from "../../../sdk/js/tests/client/rehearsal.ts";
import { freePorts } from "../../../sdk/js/tests/connector/provider.ts";

export interface PortalOptions {
  /** The member that runs it. */
  readonly operator?: string;
  /** The table [mail] of portal.toml. */
  readonly mail?: Readonly<Record<string, string>>;
  /** The origin of the exchange's hosting connector. */
  readonly hosting?: string;
  /** Further tables, such as [identity]. */
  readonly settings?: string;
  /** By default, node 1 is restarted with this portal in its status, which ends its sessions. At most one can be. */
  readonly isListed?: boolean;
}

export interface TestPortal {
  readonly url: string;
  stop(): Promise<void>;
  /** Starts it again, at the same address. */
  start(): Promise<void>;
}

/** Served pages use a listed portal, and the signing app pins it during setup. */
export async function startPortal(
  { directory, run }: Pick<Rehearsal, "directory" | "run">,
  { operator = "exchange-a", mail, hosting, settings = "", isListed = true }: PortalOptions = {},
): Promise<TestPortal> {
  const [http, metrics] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
  const url = `http://${http}`;
  const home = join(directory, "homes", operator);
  const table = (name: string, values: object) => [
    `[${name}]`,
    ...Object.entries(values).map(([key, value]) => `${key} = ${JSON.stringify(value)}`),
  ];
  const lines = [
    ...(hosting ? [`hosting = "${hosting}"`] : []),
    ...table("listen", { http, operator: metrics }),
    // All browsers of a test share one address.
    ...(settings.includes("[limits]") ? [] : table("limits", { requests_per_minute: 60_000 })),
    ...(mail ? table("mail", mail) : []),
    settings,
  ];
  writeFileSync(join(home, "portal.toml"), lines.join("\n"));
  if (isListed) {
    run("down", "--dir", directory);
    appendFileSync(join(directory, "1", "node.toml"), `\n[http]\nportals = ["${url}"]\n`);
    run("up", "--dir", directory);
  }

  let stop = await runPortal(home, url);
  return {
    url,
    stop: () => stop(),
    async start() {
      stop = await runPortal(home, url);
    },
  };
}

/** Returns the function that stops it. */
async function runPortal(home: string, url: string): Promise<() => Promise<void>> {
  const child = spawn(program, ["portal", "run", "--home", home], { stdio: ["ignore", "ignore", "pipe"] });
  let log = "";
  child.stderr.on("data", (text) => {
    log += text;
  });
  const ended = once(child, "close");
  const stop = async () => {
    child.kill();
    await ended;
  };
  const isReady = async () =>
    child.exitCode !== null || (await fetch(`${url}/readyz`).catch(() => undefined))?.ok;
  await vi.waitUntil(isReady, { timeout: 100_000 }).catch(stop);
  if (child.exitCode === null && !child.killed) return stop;
  throw new Error(`the portal did not become ready: ${log}`);
}
