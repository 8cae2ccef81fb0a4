// Writes src/generated/messages.ts: every message of the .proto files as a TypeScript type and as the table by which
// wire/message.ts reads and writes it; and which message each record, effect and subject has, out of the tables of
// docs/reference/formats.md; and what the key of a subject may be.
// @ts-check
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import protobuf from "protobufjs";

const root = join(dirname(fileURLToPath(import.meta.url)), "../../..");
const output = join(root, "sdk/js/src/generated/messages.ts");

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
    readdirSync(join(root, layer), { recursive: true, encoding: "utf8" })
      .filter((file) => file.endsWith(".proto") && !file.startsWith("views/"))
      .sort()
      .map((file) => join(root, layer, file)),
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
  protobuf.parse(readFileSync(file, "utf8"), everything, { keepCase: true, preferTrailingComment: true });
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

// "| 6 ASSET_REGISTER | [`AssetRegister`](…); version 2: [`TitleApplication`](…) | 601 `AssetRegistered`; … |"
const formats = readFileSync(join(root, "docs/reference/formats.md"), "utf8");
const records = [];
const bodyNames = [];
const effects = [...formats.matchAll(/^\| built-in \|\s*\| (.+) \|$/gm)].flatMap(effectsOf);
for (const row of formats.matchAll(/^\| (\d+) ([A-Z_]+) \| (.+?) \| (.+?) \|$/gm)) {
  const [, number, name, bodies = "", told = ""] = row;
  for (const part of bodies.split("; ")) {
    const body = /\[`(\w+)`\]/.exec(part)?.[1];
    const version = /version (\d+)/.exec(part)?.[1] ?? "1";
    if (!body) continue;
    bodyNames.push(`"${body}"`);
    records.push(`  { type: ${number}, version: ${version}, name: "${name}", body: ${known(body)} },`);
  }
  effects.push(...effectsOf([told, told]));
}
if (records.length === 0 || effects.length === 0)
  throw new Error("docs/reference/formats.md has no table of records any more");

/** @param {ArrayLike<string>} match */
function effectsOf(match) {
  return [...(match[1] ?? "").matchAll(/(\d+) `(\w+)`/g)].map(
    ([, number, name = ""]) => `  ${number}: ${known(name)},`,
  );
}

// "| 6 | `agreement/<id>`; `agreement/<id>/<version>` | `AgreementState`; `AgreementVersionState` |"
// CIRCULA_SUBJECT(kAgreement, 6, agreement, kEverybody, "i in", kAgreement)
const forms = new Map(
  [
    ...readFileSync(join(root, "ledger/format/subject_kinds.inc"), "utf8").matchAll(
      /^CIRCULA_SUBJECT\(\w+, (\d+), \w+, \w+, "([a-z ]+)", \S+\)$/gm,
    ),
  ].map(([, number, letters = ""]) => [number, letters.split(" ")]),
);
const subjects = [];
for (const [, number, keys = "", fields = ""] of formats.matchAll(
  /^\| (\d+) \| (`[a-z_]+\/.+?) \| (.+?) \|$/gm,
)) {
  const name = /^`([a-z_]+)\//.exec(keys)?.[1];
  const messages = [...fields.matchAll(/`(\w+)`/g)].map(([, message = ""]) => known(message));
  const form = forms.get(number);
  if (!form) throw new Error(`subject_kinds.inc has no kind ${number}`);
  const parts = [`number: ${number}`, `name: "${name}"`, `forms: ${JSON.stringify(form)}`];
  if (!keys.includes("<")) parts.push(`keys: ${JSON.stringify(keys.match(/(?<=`)[a-z_/]+(?=`)/g))}`);
  subjects.push(`  { ${parts.join(", ")}, fields: [${messages.join(", ")}] },`);
}
if (subjects.length === 0) throw new Error("docs/reference/formats.md has no table of subjects any more");

/** @param {string} name */
function known(name) {
  if (!types.has(name)) throw new Error(`docs/reference/formats.md names ${name}, which no .proto file has`);
  return name;
}

const enums = [...types.values()].flatMap((type) => (type instanceof protobuf.Enum ? enumText(type) : []));
const bodies = [...types.values()].flatMap((type) =>
  type instanceof protobuf.Type ? messageText(type) : [],
);
mkdirSync(dirname(output), { recursive: true });
writeFileSync(
  output,
  `// Made by scripts/generate.mjs out of the .proto files and docs/reference/formats.md.
import type { EnumType, MessageType } from "../wire/message.ts";

${[...enums, ...bodies].join("\n")}
/** The body of each type and version of a record. */
export const recordTypes = [
${records.join("\n")}
] as const;
export type RecordBodyName = ${bodyNames.join(" | ")};

/** What an effect of each type says. */
export const effectTypes: { readonly [type: number]: MessageType<object> } = {
${effects.join("\n")}
};

export interface SubjectKind {
  readonly number: number;
  readonly name: string;
  /** What may follow in a key, a letter for each part (ledger/format/subject_key.cpp). */
  readonly forms: readonly string[];
  /** Where these are all there are. */
  readonly keys?: readonly string[];
  /** What their states hold: one message, or one for each of the keys or forms. */
  readonly fields: readonly MessageType<object>[];
}
export const subjectKinds: readonly SubjectKind[] = [
${subjects.join("\n")}
];
`,
);
