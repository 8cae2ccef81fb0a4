// A generated validator takes the first alternative that accepts a value, and drops the properties that it does not name.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";

interface Schema {
  $ref?: string;
  type?: string;
  const?: unknown;
  enum?: unknown[];
  pattern?: string;
  properties?: Record<string, Schema>;
  required?: string[];
  anyOf?: Schema[];
  oneOf?: Schema[];
}

const document = JSON.parse(readFileSync(new URL("../../openapi.json", import.meta.url), "utf8"));

function resolved(schema: Schema): Schema {
  return schema.$ref ? document.components.schemas[schema.$ref.replace(/.*\//, "")] : schema;
}

function* objectsIn(value: unknown, path = ""): Generator<[string, Schema]> {
  if (typeof value !== "object" || value === null) return;
  yield [path, value];
  for (const [name, inner] of Object.entries(value)) yield* objectsIn(inner, `${path}/${name}`);
}

/** Whether `schema` certainly rejects the values of `other`. */
function rejects(schema: Schema, other: Schema): boolean {
  if (schema.type && other.type && schema.type !== other.type) return true;
  if ("const" in schema && "const" in other) return schema.const !== other.const;
  if (schema.enum && other.enum) return !other.enum.some((value) => schema.enum?.includes(value));
  if (schema.pattern && other.pattern) {
    const example = other.pattern.replaceAll("[^/]*", "x").replace(/^\^|\$$/g, "");
    return new RegExp(other.pattern).test(example) && !new RegExp(schema.pattern).test(example);
  }
  return Object.entries(schema.properties ?? {}).some(([name, property]) => {
    const isRequired = schema.required?.includes(name);
    const counterpart = other.properties?.[name];
    if (!counterpart) return isRequired;
    return (
      (isRequired || other.required?.includes(name)) && rejects(resolved(property), resolved(counterpart))
    );
  });
}

test("no alternative accepts the values of another", () => {
  const overlaps: string[] = [];
  let pairs = 0;
  for (const [path, { anyOf, oneOf }] of objectsIn(document)) {
    const alternatives = (anyOf ?? oneOf ?? []).map(resolved);
    for (const [first, schema] of alternatives.entries()) {
      for (const [second, other] of alternatives.entries()) {
        if (first !== second && !rejects(schema, other)) overlaps.push(`${path}: ${first} accepts ${second}`);
        pairs++;
      }
    }
  }
  expect(pairs).toBeGreaterThan(0);
  expect(overlaps).toEqual([]);
});

test("no schema requires a property twice, which JSON Schema forbids", () => {
  for (const [path, { required }] of objectsIn(document)) {
    if (Array.isArray(required)) expect(required, path).toEqual([...new Set(required)]);
  }
});
