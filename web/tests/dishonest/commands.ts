// Every command of the binary: either as a client under test, or with the reason why it is not one.
import { execFile } from "node:child_process";
import { cpSync, existsSync, readFileSync, rmSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { program } from "../../../sdk/js/tests/client/rehearsal.ts";
import { waitMs } from "../browser.ts";
import { type Answer, joined, jsonAnswer, type Result, textAnswer } from "./answer.ts";
import { savedProof, saveProof } from "./saved_proof.ts";
import type { Client } from "./trial.ts";
import { filledIn, type World } from "./world.ts";

const { SHIFTED_CLOCK_LIBRARY: shiftedClock = join(dirname(program), "../tests/chaos/libshifted_clock.so") } =
  process.env;

interface Options extends Partial<Pick<Client, "proves" | "isTimeless" | "isUndated" | "mayOmit">> {
  /** Only this part of the output claims to be verified. */
  readonly part?: RegExp;
}

/** A review claims proofs only for the names in its first sentence. */
const review = { part: /^Transfer .*?\n(?! +\+)/ms, proves: ["Trams", "broker"], isTimeless: true };

/** The member, and its command line. `$name` is a value of the world. */
const lines: readonly (readonly [string, string, Options?])[] = [
  ["regulator", "title $asset", { proves: ["8,765.00", "unfounded", "inquiry", "Copy"] }],
  ["regulator", "title $product", { proves: ["inquiry", "complaint"] }],
  ["regulator", "title $asset --json", { proves: ["merchant"] }],
  ["vendor-b", "title $asset -o out.html", { proves: ["merchant"] }],
  ["vendor-b", "history $asset --right O", { proves: ["4,321.00"] }],
  ["regulator", "history $asset --right O --json", { proves: ["merchant"] }],
  ["regulator", "history $asset --right O -o out.html", { proves: ["merchant"] }],
  ["vendor-b", "history $asset --right O --as-of $past", { proves: ["4,321.00"] }],
  ["buyer", "history $contract"],
  ["broker", "download $fileDeal -o out.txt", { proves: ["fares", "as proven"] }],
  ["broker", "download $folderDeal -o out.folder", { proves: ["revision 1"] }],
  ["broker", "token $fileDeal --link", { part: /^http:[^v]*/m, proves: ["127.0.0.1"], isUndated: true }],
  ["buyer", "show $certificate -o out.html", { proves: ["Buses"] }],
  ["provider", "show $record -o out.html", { isTimeless: true }],
  ["buyer", "proof $asset --right O --history -o out.json", { proves: ["merchant"] }],
  ["provider", "proof $record -o out.json", { isTimeless: true }],
  ["vendor-b", "statement --recompute", { proves: ["570.00"] }],
  ["vendor-b", "statement --json", { proves: ["57000"] }],
  ["vendor-b", "statement -o out.csv", { proves: ["570.00"] }],
  ["vendor-b", "statement -o out.html", { proves: ["570.00"] }],
  ["vendor-b", "statement --proof out.json", { proves: ["570.00"] }],
  ["buyer", "statement --account", { proves: ["3,000.00"] }],
  ["buyer", "statement --purchases", { proves: ["Available balance"] }],
  ["buyer", "statement --purchases --json", { proves: ["closing_available_minor"] }],
  ["provider", "report assets --year this", { proves: ["2,468.00"], mayOmit: /reports\/assets/ }],
  ["department", "report operation $operation --year this -o out.html", { proves: ["Permits"] }],
  ["exchange-a", "reconcile $bankStatement --from $today --through $today", { proves: ["900.00"] }],
  ["exchange-a", "tax-report --quarter this", { proves: ["Ledger as of"] }],
  ["auditor", "audit", { proves: ["no findings"] }],
  ["auditor", "feed --format jsonl --once", { proves: ["complaint"], isUndated: true }],
  ["buyer", "policy renew -o out.txt", { isTimeless: true }],
  ["merchant", "draft transfer $unsold --to @broker --right U --ppm 5000 -o out.draft", review],
  ["broker", "draft show $unsigned", review],
  ["broker", "sign $unsigned --yes -o out.draft", review],
  ["provider", "submit $submitted --yes --timeout 2", { isTimeless: true }],
];

/** Copies a member's keys and settings, and returns a function that runs commands with them. */
export function newHome(world: World, member: string) {
  const cwd = join(world.market.directory, "reader");
  const home = `homes/${member}`;
  rmSync(cwd, { recursive: true, force: true });
  for (const name of [
    "policy.txt",
    "genesis.json",
    ...["keys", "settings.json", "aliases.json"].map((one) => `${home}/${one}`),
  ])
    cpSync(join(world.market.directory, name), join(cwd, name), { recursive: true });

  async function run(words: readonly string[], laterMs = 0) {
    const shift = join(cwd, "shift");
    if (!existsSync(shiftedClock)) throw new Error(`build ${shiftedClock} first`);
    await writeFile(shift, BigInt64Array.of(BigInt(laterMs) * 1_000_000n));
    const env = {
      CIRCULA_LANG: "en",
      CIRCULA_HOME: home,
      CIRCULA_URL: world.proxy.url,
      LD_PRELOAD: shiftedClock,
      SHIFTED_CLOCK: shift,
    };
    return new Promise<{ status: number; stdout: string; stderr: string }>((done, fail) =>
      execFile(program, words, { cwd, env, timeout: waitMs, maxBuffer: 2 ** 26 }, (fault, stdout, stderr) => {
        const status = fault ? fault.code : 0;
        if (typeof status === "number" && status < 10) done({ status, stdout, stderr });
        else
          fail(
            new Error(
              `\`${words.join(" ")}\` crashed or hung (${fault?.signal ?? status}): ${stderr.slice(-300)}`,
            ),
          );
      }),
    );
  }
  return { cwd, run };
}

function outputAnswer(words: readonly string[], stdout: string, stderr: string): Answer {
  if (words.includes("--json")) return jsonAnswer(JSON.parse(stdout));
  if (words.includes("jsonl")) {
    // The feed marks its values once, on stderr.
    const unverified = /values.*unverified/.test(stderr) ? ["value"] : [];
    return joined(stdout.match(/.+/g)?.map((line) => jsonAnswer({ ...JSON.parse(line), unverified })) ?? []);
  }
  const headings = stderr.match(/^Ledger as of.*/gm) ?? [];
  return textAnswer([...headings, stdout.replace(/ \(\d+ m?s\)/, "")].join("\n"));
}

/** The text of a document, with a line for each paragraph or row, indented below its heading. */
const documentText = (html: string) =>
  html
    .replace(/<(style|script|svg|template)\b.*?<\/\1>/gs, "")
    .replace(/\s+/g, " ")
    .replace(/<h\d\b/g, "\n$&")
    .replace(/<(p|tr|li|dt|footer)\b/g, "\n $&")
    .replace(/(?<=\n)<[^>]*>/g, "")
    .replace(/(?<=\n) (<[^>]*>|\s)*/g, " ")
    .replace(/<[^>]*>/g, " ");

function commandClient([member, line, options = {}]: (typeof lines)[number]): Client {
  const { part } = options;
  return {
    proves: [],
    ...options,
    name: line,
    kind: "command",
    family: part ? "review" : `${line.split(" ")[0]} ${/--json|out\.\w+/.exec(line)}`,
    async open(world) {
      const { cwd, run } = newHome(world, member);
      const words = filledIn(world, line).split(" ");
      const file = words.find((word) => word.startsWith("out."));
      return async (laterMs): Promise<Result> => {
        for (const name of file ? [file, `${file}.details`] : [])
          rmSync(join(cwd, name), { force: true, recursive: true });
        const { status, stdout, stderr } = await run(words, laterMs);
        // For `reconcile`, differences are an answer.
        if (status !== 0 && !(status === 8 && words[0] === "reconcile")) return { failed: stdout + stderr };
        if (part) return textAnswer(part.exec(stderr + stdout)?.[0] ?? stderr + stdout);
        const answers = [outputAnswer(words, stdout, stderr)];
        if (!file || file === "out.folder") return joined(answers);
        const content = readFileSync(join(cwd, file), "utf8");
        if (!file.endsWith(".json"))
          answers.push(textAnswer(file.endsWith(".html") ? documentText(content) : content));
        if (!/\.(json|html)$/.test(file)) return joined(answers);
        const verdict = await run(["verify", file]);
        if (verdict.status !== 0) return { failed: verdict.stdout + verdict.stderr };
        return joined([...answers, textAnswer(verdict.stdout)]);
      };
    },
  };
}

const verify: Client = {
  ...savedProof,
  name: "verify",
  kind: "verify",
  family: "verify",
  async open(world) {
    const { run } = newHome(world, "buyer");
    return async () => {
      const { status, stdout, stderr } = await run(["verify", await saveProof(world, "O")]);
      return status === 0 ? textAnswer(stdout) : { failed: stdout + stderr };
    };
  },
};

export const commandClients = [...lines.map(commandClient), verify];
