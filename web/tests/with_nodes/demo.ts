// The market of `circula demo`, for as long as a test runs: four voters and a learner with a ledger year that the
// program invents. CIRCULA_BIN names the program.
import { execFileSync, spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

export const { CIRCULA_BIN: program = "" } = process.env;

export interface Demo {
  /** Resolves to the demo's output once its market is ready. */
  readonly ready: Promise<string>;
  readonly ended: Promise<unknown>;
  /** Everything that the demo has made, and room for more. */
  readonly directory: string;
  /** What a command says, in the home of a member. */
  run(member: string, ...words: string[]): string;
  /** One sign-in link per member, because a key's 17th session would end the one that the demo printed. */
  link(member: string): string;
  /** Ends one node, as a power cut would. */
  kill(node: number): void;
  end(): Promise<void>;
}

export function startDemo(language: "en" | "zh"): Demo {
  const room = mkdtempSync(join(tmpdir(), "circula-market-"));
  const directory = join(room, "demo");
  const demo = spawn(program, ["demo", "--dir", directory, "--lang", language], {
    cwd: room,
    stdio: ["ignore", "pipe", "pipe"],
  });
  const ended = new Promise((done) => demo.once("close", done));

  let said = "";
  const ready = new Promise<string>((done, fail) => {
    for (const output of [demo.stdout, demo.stderr]) {
      output.on("data", (text) => {
        said += text;
        if (said.includes("Ctrl-C")) done(said);
      });
    }
    demo.once("error", fail);
    demo.once("close", () => fail(new Error(`The demo ended:\n${said}`)));
  });
  const links: Record<string, string> = {};
  return {
    ready,
    ended,
    directory,
    run: (member, ...words) =>
      execFileSync(program, [...words, "--home", join(directory, "homes", member)], {
        encoding: "utf8",
        cwd: room,
      }),
    link(member) {
      links[member] ??= this.run(member, "page").trim();
      return links[member];
    },
    kill(node) {
      const [pid] = readFileSync(join(directory, `${node}/node.pid`), "utf8").split(" ");
      process.kill(Number(pid), "SIGKILL");
    },
    async end() {
      demo.kill("SIGINT");
      await ended;
      rmSync(room, { recursive: true });
    },
  };
}
