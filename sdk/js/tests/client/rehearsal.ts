// A consortium of its own on this machine, with one node by default, for as long as a test runs. CIRCULA_BIN names the program.

import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { hexToBytes } from "@noble/hashes/utils.js";
import { readKeyFile } from "../../src/records/key_file.ts";
import { publicKey } from "../../src/records/signer.ts";

export const { CIRCULA_BIN: program = "" } = process.env;

export interface Signer {
  seed: Uint8Array;
  key: Uint8Array;
}

export interface Rehearsal {
  url: string;
  chainId: Uint8Array;
  directory: string;
  oid(member: string): string;
  signer(member: string, key?: string): Promise<Signer>;
  /** What the command says. */
  run(...words: string[]): string;
  end(): void;
}

/** `options` are passed to `circula up`. */
export function rehearse(...options: string[]): Rehearsal {
  const directory = mkdtempSync(join(tmpdir(), "circula-sdk-"));
  const run = (...words: string[]) => {
    const { status, stdout, stderr } = spawnSync(program, words, { encoding: "utf8", cwd: directory });
    if (status !== 0) throw new Error(`circula ${words.join(" ")}: ${stderr}`);
    return stderr + stdout;
  };
  const voters = options.includes("--voters") ? [] : ["--voters", "1"];
  run("up", "--dir", directory, ...voters, "--learners", "0", ...options);
  const home = (member: string) => join(directory, "homes", member);
  const settings = (member: string) => JSON.parse(readFileSync(join(home(member), "settings.json"), "utf8"));
  return {
    url: settings("provider").url,
    chainId: hexToBytes(settings("provider").chain_id),
    directory,
    oid: (member) => settings(member).oid,
    async signer(member, key = "officer") {
      const seed = await readKeyFile(readFileSync(join(home(member), "keys", `${key}.pem`), "utf8"));
      return { seed, key: publicKey(seed) };
    },
    run,
    end() {
      run("down", "--dir", directory);
      rmSync(directory, { recursive: true });
    },
  };
}

/** Adds a record to the chain. */
export function addKey({ run }: Rehearsal, member: string, name: string): void {
  run("key", "new", name, "--home", `homes/${member}`);
  run("submit", "key", "add", name, "-y", "--home", `homes/${member}`);
}

/** Restarts the only voter from a backup that is taken before `lost` runs. */
export async function restartFromBackup(market: Rehearsal, lost: () => Promise<void>): Promise<void> {
  const { run, directory } = market;
  const operator = (...words: string[]) => run(...words, "-y", "--home", "homes/exchange-a");
  const config = ["--config", "1/node.toml"];
  addKey(market, "exchange-a", "second");
  operator("backup", join(directory, "backup"), ...config);
  await lost();
  run("down", "--dir", directory);
  for (const store of ["chain", "index", "meta", "state", "views"])
    rmSync(join(directory, "1", store), { recursive: true, force: true });
  operator("restore", "backup", ...config);
  operator("recover", "plan", ...config, "--lost", "none", "-o", "recovery.json");
  for (const key of ["officer", "second"]) operator("sign", "recovery.json", "--key", key);
  operator("recover", "apply", "recovery.json", ...config, "--confirm", "without none");
  run("up", "--dir", directory);
  // This process has not yet noticed that its connections to the old node are closed.
  for (let tries = 0; tries < 10; ++tries)
    if (await fetch(`${market.url}/readyz`).catch(() => undefined)) return;
}
