// All forms: those of the SDK, and a generated one for each operation that they do not cover.
import {
  type FormField,
  fieldsOf,
  type MessageType,
  type RecordBodyName,
  type RecordForm,
  type RecordKind,
  recordForm,
  recordKinds,
  recordTypes,
} from "circula";

/** A generated form is named after its body and operation, such as "AgreementV2.register". */
export type FormKind = RecordKind | RecordBodyName | `${RecordBodyName}.${string}`;

/** The commands of these kinds read a whole body from a file. */
const mainOperations: Partial<Record<RecordKind, string>> = { contract: "report", agreement: "register" };

/** Replaces a plain group by its members. */
function flattened(field: FormField): FormField[] {
  if (field.kind !== "group" || field.repeated || field.oneof) return [field];
  return fieldsOf(field.type).flatMap((member) =>
    flattened({ ...member, path: `${field.path}.${member.path}` }),
  );
}

function operationForm(body: MessageType<object>, operation: string): RecordForm {
  const fields = fieldsOf(body).filter(({ path, oneof }) => path === operation || !oneof);
  return { body, operation, fields: fields.flatMap((field) => flattened({ ...field, oneof: undefined })) };
}

function allForms(): Map<FormKind, RecordForm> {
  const all = new Map<FormKind, RecordForm>();
  for (const kind of recordKinds()) {
    const form = recordForm(kind);
    const main = mainOperations[kind];
    all.set(kind, {
      ...form,
      ...(main ? operationForm(form.body, main) : { fields: form.fields.flatMap(flattened) }),
    });
  }
  for (const { name, body } of recordTypes) {
    if (name === "APPROVAL") continue; // only the inbox writes these
    const bodyName = body.name as RecordBodyName;
    const covered = [...all.values()]
      .filter((form) => form.body === body)
      .map(({ operation }) => operation?.split(".")[0]);
    const operations = body.fields.filter(({ oneof }) => oneof).map((field) => field.name);
    for (const operation of operations)
      if (!covered.includes(operation)) all.set(`${bodyName}.${operation}`, operationForm(body, operation));
    if (operations.length + covered.length === 0) all.set(bodyName, operationForm(body, ""));
  }
  return all;
}

export const forms: ReadonlyMap<FormKind, RecordForm> = allForms();
