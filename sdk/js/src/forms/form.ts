// Record forms: the command line's field tables (record_forms.json), combined with the message descriptors.
import { formRows } from "../generated/forms.ts";
import { recordTypes } from "../generated/messages.ts";
import { LedgerError } from "../values/problem.ts";
import type { MessageType } from "../wire/message.ts";
import { type Bilingual, type FieldDefinition, fieldsOf, type TextKind } from "./fields.ts";

interface Input {
  readonly required?: boolean;
  /** Comma-separated for a repeated field. */
  readonly default?: string;
  readonly defaultsToAuthor?: boolean;
  /** The ledger requires ascending order, which bodyFromForm() establishes. */
  readonly sorted?: boolean;
  /** The command-line option. Absent, like `help`, if the command line computes the field. */
  readonly option?: string;
  readonly help?: Bilingual;
}

export type FormField = FieldDefinition & Input;

export interface RecordForm {
  readonly body: MessageType<object>;
  /** The path of the operation in the body, which is set even if all its fields are empty. */
  readonly operation?: string;
  readonly title?: Bilingual;
  readonly fields: readonly FormField[];
}

/** The KIND of `circula draft KIND`. */
export type RecordKind = keyof typeof formRows;

export const recordKinds = () => Object.keys(formRows) as RecordKind[];

export function recordForm(kind: RecordKind): RecordForm {
  const row = formRows[kind];
  const body = recordTypes.find(({ type, version }) => type === row?.type && version === row.version)?.body;
  if (!body) throw new LedgerError("E_TYPE", `unknown record kind "${kind}"; recordKinds() lists the kinds`);
  const { operation, title } = row;
  const inputs: readonly (Input & { path: string; kind?: TextKind })[] = row.fields;
  const fields = inputs.map((input) => ({ ...fieldAt(body, input.path), ...input }) as FormField);
  // A command that reads the whole body from a file has no rows.
  return { body, operation, title, fields: operation || fields.length > 0 ? fields : fieldsOf(body) };
}

function fieldAt(type: MessageType<object>, path: string): FieldDefinition | undefined {
  const [name, ...rest] = path.split(".");
  const field = fieldsOf(type).find((one) => one.path === name);
  return field?.kind === "group" && rest.length > 0 ? fieldAt(field.type, rest.join(".")) : field;
}
