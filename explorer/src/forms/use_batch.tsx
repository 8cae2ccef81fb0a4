// The state of a form for several records under one signature.
import { useState } from "preact/hooks";
import type { NewRecord } from "../draft/new_record.ts";
import { FormFields } from "./FormFields.tsx";
import type { Errors, Values } from "./model.ts";
import { readForm } from "./read_form.ts";
import type { FormSpec } from "./spec.ts";

export interface BatchEntry {
  readonly key: string;
  readonly spec: FormSpec;
  readonly initial: Values;
}

const sharedKey = "";

export function useBatch<Entry extends BatchEntry>(all: readonly Entry[]) {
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

  const fieldsFor = (key: string, entry: Entry, paths?: readonly string[]) => {
    const values = valuesOf(entry);
    const inputs = entry.spec.inputs.filter(({ path, hidden }) =>
      hidden ? key !== sharedKey : (paths?.includes(path) ?? true),
    );
    const own = errors[entry.key] ?? {};
    const change = (next: Values) => {
      const changed = Object.entries(next).filter(([path, value]) => value !== values[path]);
      const remaining = Object.entries(own).filter(
        ([position]) => !changed.some(([path]) => `${position}.`.startsWith(`${path}.`)),
      );
      setEdits((before) => ({ ...before, [key]: { ...before[key], ...Object.fromEntries(changed) } }));
      setErrors({ ...errors, [entry.key]: Object.fromEntries(remaining) });
    };
    return (
      <FormFields
        spec={{ ...entry.spec, inputs }}
        values={values}
        errors={own}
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
    if (valid.length === entries.length) setRecords(valid);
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
      onBack: () => setRecords(undefined),
      onDrop: records.length > 1 ? remove : undefined,
    },
  };
}
