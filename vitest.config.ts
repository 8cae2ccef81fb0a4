import { readdirSync, readFileSync } from "node:fs";
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { sdkAlias } from "./web/sdk_alias.ts";

/** Without recorded timings, Vitest starts with the largest files. The slowest files are small. */
class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const isSlow = ({ moduleId }: TestSpecification) =>
      Number(/\/(crawl\w*|demo|later_dates|site|journey\w*|newcomer\w*)\.test\.ts$/.test(moduleId));
    return (await super.sort(files)).sort((a, b) => isSlow(b) - isSlow(a));
  }
}

const packageTest = "sdk/js/tests/package/readme.test.ts";
const withNodes = "web/tests/with_nodes";
/** The only web UI tests with real nodes that CI runs. */
const nodeTestsInCi = ["journey", "standard_terms"].map((name) => `${withNodes}/${name}.test.ts`);
/** These open a browser on recorded responses, so only a change to the web UI or the SDK can break them. */
const pageTests = readdirSync(new URL("web/tests", import.meta.url))
  .map((name) => `web/tests/${name}`)
  .filter((path) => path.endsWith(".test.ts"))
  .filter((path) => readFileSync(new URL(path, import.meta.url), "utf8").includes('"./browser.ts"'));
const searches = [
  "sdk/js/tests/proof/altered.test.ts",
  "sdk/js/tests/tables/differential.test.ts",
  "web/tests/import_differential.test.ts",
];
const globalSetup = "web/tests/built_pages.ts";

export default defineConfig({
  resolve: { alias: [sdkAlias] },
  test: {
    // As tests/patience.h: no verdict depends on how fast a machine is.
    testTimeout: 120_000,
    hookTimeout: 120_000,
    // Tests wait for their browsers more than they compute: on two cores one at a time takes half as long again.
    maxWorkers: 3,
    sequence: { sequencer: SlowestFirst },
    projects: [
      {
        extends: true,
        test: { name: "sdk", include: ["sdk/js/tests/**/*.test.ts"], exclude: [packageTest, ...searches] },
      },
      // Runs last, because packing rewrites the generated sources.
      { extends: true, test: { name: "package", include: [packageTest], sequence: { groupOrder: 1 } } },
      {
        extends: true,
        test: {
          name: "web",
          include: [
            "web/tests/*.test.ts",
            "web/tests/!(with_nodes|dishonest)/**/*.test.ts",
            ...nodeTestsInCi,
          ],
          exclude: [...pageTests, ...searches],
          globalSetup,
        },
      },
      { extends: true, test: { name: "pages", include: pageTests, globalSetup } },
      { extends: true, test: { name: "searches", include: searches } },
      { extends: true, test: { name: "dishonest", include: ["web/tests/dishonest/*.test.ts"] } },
      {
        extends: true,
        test: {
          name: "browsers",
          include: [`${withNodes}/**/*.test.ts`],
          exclude: nodeTestsInCi,
          globalSetup,
        },
      },
    ],
  },
});
