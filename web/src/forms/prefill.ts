import type { JsonObject } from "circula";
import { currencyOf, selectedObject } from "./lookup.ts";
import type { Values } from "./model.ts";
import type { FormSpec } from "./spec.ts";
import { valuesFromView } from "./values.ts";

/** The values that follow from the selected object, such as the current description in a form that replaces it. */
export async function prefill(spec: FormSpec, values: Values): Promise<Values> {
  const { inputs, adapter, form, by } = spec;
  const id = inputs.some(({ kind }) => kind === "object") ? selectedObject(spec, values) : by;
  const view = id && (await adapter.prefill?.(id));
  if (!view) return {};
  const body = form.operation ? { [form.operation]: view } : view;
  const { currency = await currencyOf(spec, values) } = view as { currency?: string };
  return valuesFromView(inputs, body as JsonObject, currency ?? "");
}
