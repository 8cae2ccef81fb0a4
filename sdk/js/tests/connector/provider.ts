// A provider's data, licences and connector in a rehearsal whose clock is scripted.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { vi } from "vitest";
import { program, type Rehearsal, rehearse } from "../client/rehearsal.ts";

export type Market = ReturnType<typeof openMarket>;

export function openMarket(...upOptions: string[]) {
  const market = rehearse("--clock", "scripted", "--time", "2026-06-01T09:00:00+08:00", ...upOptions);
  const cli = (member: string, line: string) => market.run(...line.split(" "), "--home", `homes/${member}`);
  let drafts = 0;

  /** Returns the id of the new object. */
  function submit(signers: string, line: string): string {
    const [author = "", ...others] = signers.split(" ");
    const draft = `draft-${++drafts}.json`;
    cli(author, `draft ${line} -o ${draft}`);
    for (const member of [author, ...others]) cli(member, `sign ${draft} --yes`);
    return /"id": ?"([^"]+)"/.exec(cli(author, `submit ${draft} --json`))?.[1] ?? "";
  }

  function certify(id: string): string {
    submit("registrar", `certify notice ${id}`);
    submit("registrar", `certify issue ${id} --through 2028-12-31 --holders @provider=1000000`);
    return id;
  }

  const write = (name: string, text: string) => writeFileSync(join(market.directory, name), text);

  function agree(product: string): string {
    const terms = {
      rounding: "largest_remainder",
      steps: [{ split: { payees: [{ party: "@provider", share_ppm: 1_000_000 }] } }],
    };
    write("split.json", JSON.stringify({ register: { version: 1, product, currency: "CNY", terms } }));
    return submit("provider", "agreement split.json");
  }

  function order(listing: string): string {
    const id = submit("buyer", `order place ${listing} --through 2026-06-30 --purpose traffic-planning`);
    submit("provider", `order accept ${id}`);
    return id;
  }

  const license = (title: string) =>
    submit(
      "provider buyer",
      `licence grant ${title} --licensee @buyer --acts download --purposes traffic-planning --through 2026-12-31`,
    );

  return { ...market, cli, submit, certify, write, agree, order, license };
}

export async function freePorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, "127.0.0.1"));
  await Promise.all(servers.map((server) => once(server, "listening")));
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  await Promise.all(servers.map((server) => once(server.close(), "close")));
  return ports;
}

export type Connector = Awaited<ReturnType<typeof startConnector>>;

/** `settings` is appended to the configuration. */
export async function startConnector({ directory }: Rehearsal, member: string, settings = "") {
  const [http, operator] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
  const config = join(directory, "homes", member, "connector.toml");
  writeFileSync(config, `[listen]\nhttp = "${http}"\noperator = "${operator}"\n${settings}`);
  const run = () => runConnector(directory, member, `http://${operator}`);
  let running = await run();
  return {
    url: `http://${http}`,
    operator: `http://${operator}`,
    pid: () => running.pid,
    stop: () => running.stop(),
    kill: () => running.stop("SIGKILL"),
    /** Starts it again, at the same address. */
    async start() {
      running = await run();
    },
  };
}

async function runConnector(directory: string, member: string, operator: string) {
  const child = spawn(program, ["connector", "run", "--home", `homes/${member}`], {
    cwd: directory,
    stdio: ["ignore", "ignore", "pipe"],
  });
  let log = "";
  child.stderr.on("data", (text) => {
    log += text;
  });
  const ended = once(child, "close");
  const isReady = async () =>
    child.exitCode !== null || (await fetch(`${operator}/readyz`).catch(() => undefined))?.ok;
  const stop = async (signal?: NodeJS.Signals) => {
    child.kill(signal);
    await ended;
  };
  try {
    await vi.waitUntil(isReady, { timeout: 100_000 });
    if (child.exitCode === null) return { pid: child.pid, stop };
  } catch {
    await stop();
  }
  throw new Error(`the connector did not become ready: ${log}`);
}
