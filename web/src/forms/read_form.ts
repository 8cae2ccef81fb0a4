import { bodyFromForm, LedgerError } from "circula";
import { toView } from "circula/internal";
import { ApiProblem } from "../api.ts";
import type { NewRecord } from "../draft/new_record.ts";
import { Completion } from "./kinds/completion.ts";
import type { Errors, Values } from "./model.ts";
import { InputError } from "./read_text.ts";
import { readValues } from "./read_values.ts";
import type { FormSpec } from "./spec.ts";
import { words } from "./words.ts";

/** Returns either the record or all errors. */
export async function readForm(
  spec: FormSpec,
  values: Values,
): Promise<{ record?: NewRecord; errors: Errors }> {
  const { form, by } = spec;
  try {
    const { parsed, errors, documents } = await readValues(spec, values);
    if (Object.keys(errors).length > 0) return { errors };
    const completion = new Completion(spec, parsed, { ...values, ...spec.fixed });
    await spec.adapter.complete?.(completion);
    const signer = spec.adapter.signer && completion.text(spec.adapter.signer);
    // Inputs refine the kind and order of their fields. Auxiliary inputs, such as a salt, stay out of the record.
    const fields = spec.inputs.filter(
      ({ path }) => path in parsed && form.fields.some((field) => field.path === path),
    );
    const known = Object.fromEntries(fields.map(({ path }) => [path, parsed[path] ?? ""]));
    const omitted = form.fields.filter(({ path }) => !(path in parsed));
    const body = bodyFromForm({ ...form, fields: [...fields, ...omitted] }, known, { author: by });
    const record = {
      body: form.body.name,
      fields: toView(form.body, body),
      ...(signer && { signers: [signer] }),
      ...(documents.length > 0 && { documents }),
    } as NewRecord;
    return { record: (await spec.adapter.finish?.(record)) ?? record, errors };
  } catch (fault) {
    if (fault instanceof InputError) return { errors: { [fault.path]: fault.message } };
    if (fault instanceof ApiProblem) return { errors: { "": words().failed(fault.problem.code) } };
    if (!(fault instanceof LedgerError)) throw fault;
    const input = spec.inputs.find(({ path }) => path === fault.field);
    return { errors: { [input?.path ?? ""]: words().failed(fault.code) } };
  }
}
