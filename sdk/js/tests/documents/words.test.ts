// What the ledger calls its fields has a Chinese word each, so that a later field is not forgotten.
import { expect, test } from "vitest";
import { words } from "../../src/generated/documents.ts";
import { effectTypes, recordTypes, subjectKinds } from "../../src/generated/messages.ts";
import type { Field, MessageType } from "../../src/wire/message.ts";

/** For the nodes, or read by nobody but authorities: no document is made of them. */
const ofNodes = new Set(["Spent", "ReplayState", "UniqueState", "SerialState"]);

const messages = new Map<string, MessageType<object>>();
const add = (type: MessageType<object>): void => {
  if (messages.has(type.name) || ofNodes.has(type.name)) return;
  messages.set(type.name, type);
  for (const field of type.fields) if (field.type === "message") add(field.of());
};
for (const { body } of recordTypes) add(body);
for (const effect of Object.values(effectTypes)) add(effect);
for (const { fields } of subjectKinds) for (const type of fields) add(type);
const fields = [...messages.values()].flatMap((type) => type.fields);

/** A row leaves out the unit that stands in its text. */
const namesOf = ({ name }: Field) => [name, name === "ppm" ? "share" : name.replace(/_(m?s|minor|ppm)$/, "")];

test("every field has a Chinese word", () => {
  const known = Object.keys(words.zh.fields);
  const missing = fields.filter((field) => !namesOf(field).some((name) => known.includes(name)));
  expect([...new Set(missing.map(({ name }) => name))]).toEqual([]);
  // Both parts of a qualified entry, such as "refuse/share", must be fields.
  const named = known.flatMap((key) => key.split("/"));
  expect(named.filter((name) => !fields.some((field) => namesOf(field).includes(name)))).toEqual([]);
});

test("every event has one", () => {
  const names = Object.values(effectTypes).map(({ name }) => name);
  expect(Object.keys(words.zh.events).toSorted()).toEqual(
    [...new Set(names)].filter((name) => !ofNodes.has(name)).toSorted(),
  );
});

test("so has whatever a field says in the ledger's own words, and no text of somebody's is taken for one", () => {
  const coded = fields.filter(({ name }) => (words.coded as readonly string[]).includes(name));
  const terms = coded.flatMap((field) => (field.type === "enum" ? Object.values(field.values) : []));
  const missing = terms.filter((term) => term !== "unspecified" && !Object.hasOwn(words.zh.terms, term));
  expect([...new Set(missing)]).toEqual([]);
  const free = coded.filter(({ type }) => type === "string").map(({ name }) => name);
  expect(free).toEqual([]);
});
