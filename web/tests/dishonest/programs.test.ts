import { execFileSync } from "node:child_process";
import * as sdk from "circula";
import { describe, expect, test } from "vitest";
import { program } from "../../../sdk/js/tests/client/rehearsal.ts";
import { claimsProof } from "./answer.ts";
import { commandClients, newHome } from "./commands.ts";
import { notRun, unverifiedReads } from "./other_commands.ts";
import { callsNotRun, sdkClients } from "./sdk.ts";
import { testClients } from "./suite.ts";
import { filledIn } from "./world.ts";

const output = (...words: string[]) =>
  execFileSync(program, [...words, "--lang", "en"], { encoding: "utf8" });
const startsWith = (line: string, command: string) => `${line} `.startsWith(`${command} `);

describe.skipIf(!program)("commands and the SDK behind a dishonest proxy (needs CIRCULA_BIN)", () => {
  const world = testClients([...commandClients, ...sdkClients]);

  test("every command is tested, or listed with a reason", () => {
    // All record types share the code of `submit` and `draft`.
    const commands = [...output("completion", "bash").matchAll(/^ +"(.+)"\*\) words=".*--help/gm)]
      .map(([, name = ""]) => name)
      .filter((name) => !/^(submit|draft) (?!show$|merge$)/.test(name));
    const lines = [...commandClients.map(({ name }) => name), ...unverifiedReads];
    const excused = Object.values(notRun).flatMap((names) => names.split(", "));
    const untested = commands.filter((command) => !lines.some((line) => startsWith(line, command)));
    expect(untested.filter((command) => !excused.some((name) => startsWith(command, name)))).toEqual([]);
    expect(excused.filter((name) => !untested.some((command) => startsWith(command, name)))).toEqual([]);
    expect(untested.filter((command) => claimsProof(output("help", ...command.split(" "))))).toEqual([]);
  });

  test.for(unverifiedReads)("%s claims no proof", async (line) => {
    const { run } = newHome(world(), "regulator");
    const { status, stdout, stderr } = await run(filledIn(world(), line).split(" "));
    expect(status, stderr).toBe(0);
    expect((stdout + stderr).split("\n").filter(claimsProof)).toEqual([]);
  });

  test("every SDK call that takes a node and a policy is tested, or listed with a reason", () => {
    const sources = import.meta.glob<string>("../../../sdk/js/src/*/*.ts", {
      query: "raw",
      import: "default",
      eager: true,
    });
    const calls = [
      ...Object.values(sources)
        .join("")
        .matchAll(/^export (?:async )?(?:function\*?|const) (\w+)[^(\n]*\(([^)]*)\)/gm),
    ]
      .filter(
        ([, name = "", parameters = ""]) =>
          name in sdk && /LedgerNode|Session/.test(parameters) && /policy/.test(parameters),
      )
      .map(([, name]) => name);
    expect(calls.sort()).toEqual([...sdkClients.map(({ name }) => name), ...Object.keys(callsNotRun)].sort());
  });
});
