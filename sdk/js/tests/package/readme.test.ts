// Installs the SDK in both documented ways, and runs the README's code blocks against the installed package.
import { spawn } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import protobuf from "protobufjs";
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { policyFile, readGenesis } from "../../src/finality/genesis.ts";
import { program, rehearse } from "../client/rehearsal.ts";
import { openMarket, startConnector } from "../connector/provider.ts";
import { pemOf } from "../key_pem.ts";
import {
  compileExamples,
  install,
  installedPath,
  packTarball,
  root,
  run,
  snapshotRepository,
} from "./project.ts";

const installMs = 900_000;
const scratch = mkdtempSync(join(tmpdir(), "circula-package-"));
const project = join(scratch, "from-tarball");

beforeAll(async () => {
  await install(project, await packTarball(scratch));
  await compileExamples(project);
}, installMs);
afterAll(() => rmSync(scratch, { recursive: true }));

describe("the package", () => {
  // Slow: npm installs the development dependencies and builds the package twice.
  if ("CIRCULA_SOAK" in process.env)
    it("is identical when installed from a Git URL", { timeout: installMs }, async () => {
      const other = join(scratch, "from-git");
      await install(other, await snapshotRepository(join(scratch, "circula.git")));
      await run(scratch, "diff", "-rq", installedPath(project), installedPath(other));
      cpSync(join(project, "share.js"), join(other, "share.js"));
      expect(await run(other, process.execPath, "share.js")).toContain("provider: 643868n");
    });

  it("contains the licence, the .proto files and the targets of the README's links", () => {
    expect(readFileSync(installedPath(project, "LICENSE"), "utf8")).toContain("Apache License");
    const schema = new protobuf.Root();
    schema.resolvePath = (_, path) => installedPath(project, path);
    expect(schema.loadSync("ledger/assets/product.proto").lookup("Product")).toBeInstanceOf(protobuf.Type);
    const readme = readFileSync(installedPath(project, "sdk/js/README.md"), "utf8");
    const links = Array.from(readme.matchAll(/\]\(([^#):]+)[#)]/g), ([, path]) => `sdk/js/${path}`);
    expect(links).not.toEqual([]);
    expect(links.filter((path) => !existsSync(installedPath(project, path)))).toEqual([]);
  });
});

describe("the README's code", () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(scratch, "example-"));
  });
  const read = (name: string) => readFileSync(join(folder, name), "utf8");
  const write = (name: string, text: string) => writeFileSync(join(folder, name), text);
  const vector = (name: string) => readFileSync(join(root, "tests/vectors", name), "utf8");
  const example = (name: string, ...args: string[]) =>
    run(folder, process.execPath, join(project, `${name}.js`), ...args);

  it("verifies a receipt", async () => {
    write("sale.receipt.json", vector("proofs/settled.receipt.json"));
    write("policy.txt", vector("proofs/policy.txt"));
    expect(await example("verify")).toMatch(/^Record [0-9a-f]{64} of type 23 /);
  });

  it("renews a trust policy", async () => {
    for (const file of ["genesis.json", "voters.json"]) write(file, vector(`finality/${file}`));
    write("policy.txt", policyFile(readGenesis(read("genesis.json"))));
    const [fingerprint = "", ...voters] = (await example("voters")).match(/[\w-]+/g) ?? [];
    expect(voters).toHaveLength(3);
    expect(read("policy.txt")).toContain(`# chain ${fingerprint.replaceAll("-", "")}`);
    expect(read("policy.txt")).toBe(vector("finality/voters.policy.txt"));
  });

  it("distributes a sale", async () => {
    const printed = await example("share");
    for (const total of [
      "'exchange-a': 23585n",
      "provider: 643868n",
      "'tax-office': 56604n",
      "'vendor-b': 275943n",
    ])
      expect(printed).toContain(total);
  });

  it("recomputes a recorded sale", async () => {
    cpSync(join(root, "tests/vectors/income"), folder, { recursive: true });
    const lines = (await example("income")).split("\n").map((line) => line.split(" "));
    const paid = lines.filter(([kind]) => kind !== "royalty");
    expect(paid.reduce((sum, [, , amount]) => sum + Number(amount), 0)).toBe(4_017_093);
  });

  it("reads a bank statement", async () => {
    cpSync(join(root, "tests/vectors/reconciliation/may.xlsx"), join(folder, "may.xlsx"));
    expect(await example("bank")).toMatch(/: \d+ rows\n2026-05-\d\d \d+n\n/);
  });

  it("signs a draft", async () => {
    write("officer.pem", pemOf(new Uint8Array(32).fill(1), "passphrase"));
    const { signatures, ...unsigned } = JSON.parse(vector("draft.json"));
    write("deal.json", JSON.stringify(unsigned));
    expect(await example("sign")).toMatch(/\n1 more must sign$/);
    expect(signatures).toContainEqual(JSON.parse(read("deal.json")).signatures[0]);
  });

  it.skipIf(!program)("gets data from a connector (needs CIRCULA_BIN)", async () => {
    const market = openMarket();
    onTestFinished(market.end);
    symlinkSync(market.directory, join(folder, "D"));
    market.write("trips.csv", "north,12\n");
    const asset = market.certify(market.submit("provider", "asset --title Trips --content trips.csv"));
    market.cli("provider", `connector publish trips.csv --for ${asset}`);
    const connector = await startConnector(market, "provider");
    onTestFinished(connector.stop);
    const [link = ""] = (await example("data", market.license(asset), connector.url)).split("\n");
    expect(await (await fetch(link)).text()).toBe("north,12\n");
  });

  /** Runs events.ts until it has printed and saved one event, and returns that event's index. */
  async function nextSettlement(): Promise<number> {
    const follower = spawn(process.execPath, [join(project, "events.js")], {
      cwd: folder,
      stdio: ["ignore", "pipe", "inherit"],
    });
    onTestFinished(() => void follower.kill());
    const { value: line = "" } = await createInterface(follower.stdout)[Symbol.asyncIterator]().next();
    expect(line).toMatch(/^\d+ SETTLE [0-9a-f]{64}$/);
    const [index] = line.split(" ");
    await expect.poll(() => read("cursor.txt"), { timeout: 120_000 }).toBe(index);
    follower.kill();
    return Number(index);
  }

  it.skipIf(!program)(
    "runs a deal, a session, events and a statement on 4 voters (needs CIRCULA_BIN)",
    async () => {
      const market = rehearse("--voters", "4");
      onTestFinished(market.end);
      symlinkSync(market.directory, join(folder, "D"));
      const contract = await example("deal");
      expect(await example("session", contract)).toBe("settled 1000000");
      expect(await example("signer")).toBe(JSON.parse(read("D/homes/provider/settings.json")).oid);
      const first = await nextSettlement();
      expect(await example("statement")).toBe("9,800.00 CNY");
      expect(market.run("verify", join(folder, "statement.html"), "--home", "homes/buyer")).toContain(
        "9,800.00",
      );

      // The cursor is valid on another node, where the follower waits for the next sale.
      const file = "D/homes/provider/settings.json";
      const [, ...others] = market.url.split(",");
      expect(others).toHaveLength(3);
      write(file, JSON.stringify({ ...JSON.parse(read(file)), url: others.join() }));
      const [second] = await Promise.all([nextSettlement(), example("deal")]);
      expect(second).toBeGreaterThan(first);
      expect(await example("statement")).toBe("19,600.00 CNY");
    },
  );
});
