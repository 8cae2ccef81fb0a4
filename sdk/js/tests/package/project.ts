// A user's project outside the repository, with the SDK installed by npm.
import { execFile } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";

export const root = join(import.meta.dirname, "../../../..");

/** An enclosing Git hook or npm script must not redirect commands to the repository, or colour their output. */
const env = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^(GIT_|FORCE_COLOR$|npm_config_local_prefix$)/.test(name)),
);

export async function run(cwd: string, command: string, ...args: string[]): Promise<string> {
  const { stdout } = await promisify(execFile)(command, args, { cwd, env }).catch((fault) => {
    throw new Error(`${fault.message}${fault.stdout}`);
  });
  return stdout.trim();
}

export async function packTarball(folder: string): Promise<string> {
  const output = await run(root, "npm", "pack", "--workspace", "circula", "--pack-destination", folder);
  return join(folder, output.slice(output.lastIndexOf("\n") + 1));
}

/** Commits the working tree to a new repository, so that uncommitted changes are tested. Returns its URL. */
export async function snapshotRepository(folder: string): Promise<string> {
  await run(root, "git", "init", "--bare", folder);
  const settings = [
    "user.name=Test",
    "user.email=test@example.com",
    "commit.gpgSign=false",
    "core.compression=0",
  ];
  const options = [`--git-dir=${folder}`, "--work-tree=.", ...settings.flatMap((one) => ["-c", one])];
  await run(root, "git", ...options, "add", "--all");
  await run(root, "git", ...options, "commit", "--quiet", "--message=Snapshot");
  return `git+file://${folder}`;
}

export async function install(project: string, source: string): Promise<void> {
  mkdirSync(project);
  writeFileSync(join(project, "package.json"), JSON.stringify({ type: "module" }));
  await run(project, "npm", "install", "--prefer-offline", "--no-audit", source);
}

export const installedPath = (project: string, path = "") => join(project, "node_modules/circula", path);

/** Saves each TypeScript block of the installed README, and compiles it against the installed declarations. */
export async function compileExamples(project: string): Promise<void> {
  const readme = readFileSync(installedPath(project, "sdk/js/README.md"), "utf8");
  for (const [, code = ""] of readme.matchAll(/^```ts\n(.*?)^```/gms)) {
    const name = /^\/\/ (\w+\.ts)\n/.exec(code)?.[1];
    if (!name) throw new Error(`start this example with "// NAME.ts":\n${code}`);
    writeFileSync(join(project, name), code, { flag: "wx" });
  }
  const compilerOptions = {
    strict: true,
    module: "nodenext",
    erasableSyntaxOnly: true,
    verbatimModuleSyntax: true,
    rewriteRelativeImportExtensions: true,
    skipDefaultLibCheck: true,
    typeRoots: [join(root, "node_modules/@types")],
    types: ["node"],
  };
  writeFileSync(join(project, "tsconfig.json"), JSON.stringify({ compilerOptions }));
  await run(project, join(root, "node_modules/.bin/tsc"));
}
