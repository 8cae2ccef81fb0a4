// A part of the application: its inputs, their defaults, and the record that they become.
import { objectText } from "circula";
import type { ComponentChildren } from "preact";
import type { NewRecord } from "../../../draft/new_record.ts";
import { customInput } from "../../../forms/inputs.ts";
import type { Choice, Errors, Input, InputSet, Values } from "../../../forms/model.ts";
import { textOf } from "../../../forms/values.ts";
import type { Uploaded } from "../../../hosting/Upload.tsx";
import type { Progress, Seller, Stage } from "../../../selling/progress.ts";
import type { Entries } from "../../../selling/saved.ts";
import type { Sale } from "./sale.ts";
import type { Source } from "./sources.ts";

export interface Context {
  readonly seller: Seller;
  /** The stage that is signed now. Later parts are only validated. */
  readonly stage: Stage;
  readonly progress: Progress | undefined;
  readonly hasPortal: boolean;
  readonly canHost: boolean;
  /** The data, if the exchange hosts it. */
  readonly uploaded: Uploaded | undefined;
  /** The name of the data file, if it is not hosted. */
  readonly fileName: string | undefined;
  readonly assessors: readonly Choice[];
  readonly sources: readonly Source[];
  /** Those of `sources` that the product uses. */
  readonly chosen: readonly Source[];
  readonly sale: Sale | undefined;
  /** The values of the preceding parts, including their defaults. */
  readonly earlier: Entries;
}

export interface Part {
  readonly spec: InputSet;
  readonly defaults: Values;
  read(values: Values): Promise<{ record?: NewRecord | undefined; errors: Errors }>;
  /** Follows the inputs, and updates with them. */
  notes?(values: Values): ComponentChildren;
}

/** Puts these inputs first, in this order. An unknown path adds an input that stays out of the record. */
export function withQuestions<Spec extends InputSet>(
  spec: Spec,
  questions: Readonly<Record<string, Partial<Input>>>,
): Spec {
  const first = Object.entries(questions).map(([path, changes]) => {
    const input = spec.inputs.find((known) => known.path === path) ?? customInput(path, "", changes);
    return { ...input, prominent: true, ...changes } as Input;
  });
  return { ...spec, inputs: [...first, ...spec.inputs.filter(({ path }) => !(path in questions))] };
}

/** Stands for an object that does not exist yet. */
export const pendingId = (kind: "asset" | "product" | "agreement") =>
  objectText(kind, new Uint8Array(16).fill(255));

/** Replaces a pending id by that of the object which the draft's first record creates. */
export const afterFirst = (record: NewRecord): NewRecord => ({
  ...record,
  fields: ([created]: readonly string[]) =>
    JSON.parse(JSON.stringify(record.fields), (_, value) =>
      String(value).slice(3) === pendingId("asset").slice(3) && typeof value === "string" ? created : value,
    ),
});

/** The input "text", which can replace the document at `path`. Without a portal, nobody could obtain that text. */
export const typedDocument = ({ hasPortal }: Context, path: string): Partial<Input> => ({
  required: true,
  limit: { most: 5000, unit: "characters" },
  format: { pattern: /\S/, example: "" }, // keeps line breaks
  when: (values) => hasPortal && !values[path],
});

export function withTypedDocument({ text, ...values }: Values, path: string, fileName: string): Values {
  const typed = textOf(text).trim();
  return typed && !values[path] ? { ...values, [path]: new File([typed], fileName) } : values;
}
