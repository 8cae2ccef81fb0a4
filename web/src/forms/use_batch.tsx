// The state of a form for several records under one signature.
import { useState } from "preact/hooks";
import type { NewRecord } from "../draft/new_record.ts";
import { FormFields } from "./FormFields.tsx";
import type { Errors, Values } from "./model.ts";
import { readForm } from "./read_form.ts";
import { digestOf } from "./reference.ts";
import type { FormSpec } from "./spec.ts";
import { remainingErrors, textOf, typedReferences } from "./values.ts";
import { words } from "./words.ts";

export interface BatchEntry {
  readonly key: string;
  readonly spec: FormSpec;
  readonly initial: Values;
  /** The exchange's bank account, if the entries have different ones. Bank references are unique within it. */
  readonly account?: string | undefined;
  /** The seller and buyer of a settlement. An invoice belongs to one such pair. */
  readonly sides?: string | undefined;
}

const sharedKey = "";

/** `sameReference` is the error for a bank reference that the entry with this number already has. */
export function useBatch<Entry extends BatchEntry>(
  all: readonly Entry[],
  sameReference: (number: number) => string,
) {
  const [removed, setRemoved] = useState<readonly string[]>([]);
  const [edits, setEdits] = useState<Readonly<Record<string, Values>>>({});
  const [errors, setErrors] = useState<Readonly<Record<string, Errors>>>({});
  const [records, setRecords] = useState<readonly NewRecord[]>();
  const [isBusy, setBusy] = useState(false);
  const entries = all.filter(({ key }) => !removed.includes(key));

  // A value typed for another response must not enter the record through a hidden input.
  const valuesOf = ({ key, spec, initial }: Entry): Values => {
    const typed = Object.entries({ ...edits[sharedKey], ...edits[key] });
    const visible = typed.filter(
      ([path]) => !spec.inputs.some((input) => input.path === path && input.hidden),
    );
    return { ...initial, ...Object.fromEntries(visible), ...spec.fixed };
  };

  const references = entries.map((entry) => {
    const path = entry.spec.inputs.find((input) => input.path.endsWith("bank_reference"))?.path ?? "";
    return { path, account: entry.account, digest: digestOf(textOf(valuesOf(entry)[path]))?.digest };
  });
  const invoices = entries.map((entry) => {
    const { invoice } = valuesOf(entry);
    return {
      file: invoice instanceof File && [invoice.name, invoice.size, invoice.lastModified].join(),
      sides: entry.sides,
    };
  });
  // Not stored with the other errors, because editing or removing either entry resolves it.
  const duplicates = references.map(({ path, account, digest }, index) => {
    const first = references.findIndex((other) => other.digest === digest && other.account === account);
    if (digest && first < index) return { [path]: sameReference(first + 1) };
    const own = invoices[index];
    const other = invoices.findIndex(({ file, sides }) => file === own?.file && sides !== own?.sides);
    return own?.file && other >= 0 && other < index ? { invoice: words().sameInvoice(other + 1) } : undefined;
  });

  const fieldsFor = (key: string, entry: Entry, paths?: readonly string[]) => {
    const values = valuesOf(entry);
    const inputs = entry.spec.inputs.filter(({ path, hidden }) =>
      hidden ? key !== sharedKey : (paths?.includes(path) ?? true),
    );
    const own = errors[entry.key] ?? {};
    const change = (next: Values) => {
      const changed = Object.entries(next).filter(([path, value]) => value !== values[path]);
      setEdits((before) => ({ ...before, [key]: { ...before[key], ...Object.fromEntries(changed) } }));
      setErrors({ ...errors, [entry.key]: remainingErrors(own, values, next) });
    };
    return (
      <FormFields
        spec={{ ...entry.spec, inputs }}
        values={values}
        errors={{ ...own, ...duplicates[entries.indexOf(entry)] }}
        onChange={change}
        startsCollapsed
      />
    );
  };

  const review = async () => {
    setBusy(true);
    const results = [];
    // In sequence, because each file's digest needs a worker.
    for (const entry of entries)
      results.push({ key: entry.key, ...(await readForm(entry.spec, valuesOf(entry))) });
    setBusy(false);
    setErrors(Object.fromEntries(results.map((result) => [result.key, result.errors])));
    const valid = results.flatMap(({ record }) => record ?? []);
    if (valid.length === entries.length && !duplicates.some(Boolean)) setRecords(valid);
  };

  const remove = (index: number) => {
    if (isBusy) return;
    setRemoved([...removed, entries[index]?.key ?? ""]);
    setRecords(records?.toSpliced(index, 1));
  };

  return {
    entries,
    isBusy,
    review,
    remove,
    /** The entry's inputs, or only those with these paths. */
    fields: (entry: Entry, paths?: readonly string[]) => fieldsFor(entry.key, entry, paths),
    /** Inputs whose values apply to every entry. */
    sharedFields: (first: Entry, paths: readonly string[]) => fieldsFor(sharedKey, first, paths),
    /** The props of <DraftToSign>, once all entries are valid. Its key must change when an entry is removed. */
    draft: records && {
      records,
      entered: entries.map((entry) => typedReferences(entry.spec.inputs, valuesOf(entry))),
      onBack: () => setRecords(undefined),
      onDrop: records.length > 1 ? remove : undefined,
    },
  };
}
