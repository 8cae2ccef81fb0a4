// Writes src/generated/messages.ts: every message of the .proto files as a TypeScript type and as the table by which
// wire/message.ts reads and writes it; and which message each record, effect and subject has, out of the tables of
// definitions/ledger_types.json; and what the key of a subject may be.
// @ts-check
import { readdirSync } from "node:fs";
import protobuf from "protobufjs";
import { read, root, writeModule } from "./files.mjs";

const scalars = new Map(
  Object.entries({
    bool: "boolean",
    int32: "number",
    uint32: "number",
    int64: "bigint",
    uint64: "bigint",
    sint64: "bigint",
    string: "string",
    bytes: "Uint8Array",
  }),
);

/**
 * All but those of rows that a node keeps for itself, which nobody else reads.
 * @returns {string[]}
 */
function protoFiles() {
  return ["ledger", "node"].flatMap((layer) =>
    readdirSync(new URL(layer, root), { recursive: true, encoding: "utf8" })
      .filter((file) => file.endsWith(".proto") && !file.startsWith("views/"))
      .sort()
      .map((file) => `${layer}/${file}`),
  );
}

/** @type {Map<string, protobuf.Type | protobuf.Enum>} */
const types = new Map();

/** @param {protobuf.NamespaceBase} space */
function collect(space) {
  for (const member of space.nestedArray) {
    if (member instanceof protobuf.Type || member instanceof protobuf.Enum) {
      if (types.has(member.name)) throw new Error(`two messages are called ${member.name}`);
      types.set(member.name, member);
    }
    if (member instanceof protobuf.Namespace) collect(member);
  }
}

const everything = new protobuf.Root();
for (const file of protoFiles()) {
  protobuf.parse(read(file), everything, { keepCase: true, preferTrailingComment: true });
}
collect(everything);

/**
 * ORG_KIND_EXCHANGE of OrgKind is "exchange", as in the JSON of the HTTP API.
 * @param {protobuf.Enum} type
 */
function valueNames(type) {
  const prefix = `${type.name.replaceAll(/(?!^)[A-Z]/g, "_$&")}_`.toLowerCase();
  return Object.entries(type.values).map(([name, number]) => {
    const lower = name.toLowerCase();
    return { name: lower.startsWith(prefix) ? lower.slice(prefix.length) : lower, number };
  });
}

/** @param {string | null | undefined} comment @param {string} indent */
function comment(comment, indent) {
  if (!comment) return "";
  return `${indent}/** ${comment.replaceAll("*/", "* /").replaceAll("\n", `\n${indent} * `)} */\n`;
}

/** @param {protobuf.Enum} type */
function enumText(type) {
  const values = valueNames(type);
  return `${comment(type.comment, "")}export type ${type.name} = ${values.map(({ name }) => `"${name}"`).join(" | ")};
export const ${type.name}: EnumType<${type.name}> = { ${values.map(({ name, number }) => `${number}: "${name}"`).join(", ")} };
`;
}

/** @param {protobuf.Type} type */
function messageText(type) {
  const members = [];
  const rows = [];
  for (const field of [...type.fieldsArray].sort((a, b) => a.id - b.id)) {
    const scalar = scalars.get(field.type);
    const other = types.get(field.type.split(".").at(-1) ?? "");
    if (!scalar && !other)
      throw new Error(`${type.name}.${field.name} has the type ${field.type}, which no signed message has`);
    const isMessage = other instanceof protobuf.Type;
    const optional = !field.repeated && (isMessage || field.partOf) ? "?" : "";
    members.push(
      `${comment(field.comment, "  ")}  ${field.name}${optional}: ${scalar ?? other?.name}${field.repeated ? "[]" : ""};`,
    );
    const row = [`number: ${field.id}`, `name: "${field.name}"`];
    if (scalar) row.push(`type: "${field.type}"`);
    else if (isMessage) row.push(`type: "message"`, `of: () => ${other.name}`);
    else row.push(`type: "enum"`, `values: ${other?.name}`);
    if (field.repeated) row.push("repeated: true");
    if (field.getOption("proto3_optional")) row.push("optional: true");
    else if (field.partOf) row.push(`oneof: "${field.partOf.name}"`);
    rows.push(`    { ${row.join(", ")} },`);
  }
  return `${comment(type.comment, "")}export interface ${type.name} {
${members.join("\n")}
}
export const ${type.name}: MessageType<${type.name}> = {
  name: "${type.name}",
  fields: [
${rows.join("\n")}
  ],
};
`;
}

/**
 * @type {{
 *   records?: [type: number, version: number, name: string, body: string][],
 *   effects?: [type: number, message: string][],
 *   subjects?: [keyPrefix: string, keyParts: number, message: string][],
 * }[]}
 */
const families = JSON.parse(read("definitions/ledger_types.json"));
const records = families.flatMap(({ records = [] }) => records).sort((a, b) => a[0] - b[0] || a[1] - b[1]);
const effects = families.flatMap(({ effects = [] }) => effects).sort((a, b) => a[0] - b[0]);
const states = families.flatMap(({ subjects = [] }) => subjects).sort((a, b) => a[1] - b[1]);

// CIRCULA_SUBJECT(kAgreement, 6, agreement, kEverybody, "i in", kAgreement)
const kinds = read("ledger/format/subject_kinds.inc").matchAll(
  /^CIRCULA_SUBJECT\(\w+, (\d+), (\w+), \w+, "([a-z ]+)", \S+\)$/gm,
);
const subjects = Array.from(kinds, ([, number, name, forms = ""]) => {
  const rows = states.filter(([prefix]) => prefix.startsWith(`${name}/`));
  const keys = rows.map(([prefix]) => prefix);
  const parts = [`number: ${number}`, `name: "${name}"`, `forms: ${JSON.stringify(forms.split(" "))}`];
  if (!keys.includes(`${name}/`)) parts.push(`keys: ${JSON.stringify(keys)}`);
  return `  { ${parts.join(", ")}, fields: [${rows.map(([, , message]) => message).join(", ")}] },`;
});

const enums = [...types.values()].flatMap((type) => (type instanceof protobuf.Enum ? enumText(type) : []));
const bodies = [...types.values()].flatMap((type) =>
  type instanceof protobuf.Type ? messageText(type) : [],
);
writeModule(
  "messages",
  `import type { EnumType, MessageType } from "../wire/message.ts";

${[...enums, ...bodies].join("\n")}
/** The body of each type and version of a record. */
export const recordTypes = [
${records.map(([type, version, name, body]) => `  { type: ${type}, version: ${version}, name: "${name}", body: ${body} },`).join("\n")}
] as const;
export type RecordBodyName = ${records.map(([, , , body]) => `"${body}"`).join(" | ")};

/** What an effect of each type says. */
export const effectTypes: { readonly [type: number]: MessageType<object> } = {
${effects.map(([type, message]) => `  ${type}: ${message},`).join("\n")}
};

export interface SubjectKind {
  readonly number: number;
  readonly name: string;
  /** What may follow in a key, a letter for each part (ledger/format/subject_key.cpp). */
  readonly forms: readonly string[];
  /** Of a kind with fixed keys. "config/faults" also covers the keys below it. */
  readonly keys?: readonly string[];
  /** What their states hold: one message, or one for each of the keys or forms. */
  readonly fields: readonly MessageType<object>[];
}
export const subjectKinds: readonly SubjectKind[] = [
${subjects.join("\n")}
];`,
);
