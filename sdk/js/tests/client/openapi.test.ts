import { readFileSync } from "node:fs";
import { createConfig, lintFromString } from "@redocly/openapi-core";
import { expect, test } from "vitest";

const source = readFileSync(new URL("../../openapi.json", import.meta.url), "utf8");

const patienceMs = 120_000;

test(
  "Redocly's recommended rules find nothing in the description of the API",
  async () => {
    const config = await createConfig({
      extends: ["recommended"],
      rules: { "operation-tag-defined": "error" },
    });
    const problems = await lintFromString({ source, config });
    expect(problems.map((one) => `${one.ruleId}: ${one.message} (${one.location[0]?.pointer})`)).toEqual([]);
  },
  patienceMs,
);

test("every operation has one tag from node/openapi/tags.cpp", () => {
  const paths: Record<string, Record<string, { tags?: string[] }>> = JSON.parse(source).paths;
  for (const [path, operations] of Object.entries(paths)) {
    for (const { tags } of Object.values(operations)) expect(tags, path).toHaveLength(1);
  }
});

test(
  "every schema has the explicit type that generators require",
  async () => {
    const config = await createConfig({
      rules: {
        "rule/explicit-type": { subject: { type: "Schema" }, assertions: { requireAny: ["type", "anyOf"] } },
      },
    });
    const problems = await lintFromString({ source, config });
    expect(problems.map((one) => one.location[0]?.pointer)).toEqual([]);
  },
  patienceMs,
);
