// A kind needs an adapter only if some of its fields follow from other fields, or from the ledger's state.

import type { Json, JsonObject } from "circula";
import type { NewRecord } from "../../draft/new_record.ts";
import type { FormKind } from "../catalogue.ts";
import { lookUp } from "../lookup.ts";
import type { Input, Values } from "../model.ts";
import { refuse } from "../read_text.ts";
import { words } from "../words.ts";

export const fullPath = (prefix: string, path: string) =>
  path.startsWith("/") ? path.slice(1) : prefix + path;

/** Its paths are relative to the operation or, with a leading slash, to the body. */
export interface Adapter {
  /** Changes to inputs. An unknown path adds an auxiliary input. */
  inputs?(): Readonly<Record<string, Partial<Input>>>;
  /** Initial values in the API's JSON view, given the selected object or, if the form has none, the author. */
  prefill?(id: string): Promise<object | undefined>;
  complete?(body: Completion): void | Promise<void>;
  /** Replaces the record that the form has built. */
  finish?(record: NewRecord): Promise<NewRecord>;
  /** An auxiliary input that names a further signer. */
  readonly signer?: string;
}

export type Adapters = Partial<Record<FormKind, Adapter>>;

export const computed = { hidden: true, required: false } as const;
export const prominent = { prominent: true } as const;

export const sum = (rows: readonly JsonObject[], name: string) =>
  rows.reduce((total, row) => total + BigInt(String(row[name] ?? 0)), 0n);

/** The validated values of a form, which an adapter completes in place. */
export class Completion {
  readonly by: string;
  readonly #prefix: string;
  readonly #parsed: JsonObject;
  readonly #typed: Values;

  constructor({ by, prefix }: { by: string; prefix: string }, parsed: JsonObject, typed: Values) {
    this.by = by;
    this.#prefix = prefix;
    this.#parsed = parsed;
    this.#typed = typed;
  }

  /** Empty if the field has no value. */
  text(path: string): string {
    return String(this.#parsed[fullPath(this.#prefix, path)] ?? "");
  }

  rows(path: string): JsonObject[] {
    return [this.#parsed[fullPath(this.#prefix, path)] ?? []].flat() as JsonObject[];
  }

  file(path: string): File | undefined {
    const value = this.#typed[fullPath(this.#prefix, path)];
    return value instanceof File ? value : undefined;
  }

  set(path: string, value: Json | undefined): void {
    if (value === undefined) delete this.#parsed[fullPath(this.#prefix, path)];
    else this.#parsed[fullPath(this.#prefix, path)] = value;
  }

  /** Sets a field unless the user or the caller has. */
  async fill(path: string, compute: () => Json | undefined | Promise<Json | undefined>): Promise<void> {
    if (!this.text(path)) this.set(path, await compute());
  }

  /** The state of the object that a field refers to, or of another `kind` of subject with its id. */
  async state<Fields>(path: string, kind?: string): Promise<Fields> {
    const id = this.text(path);
    return (await lookUp<Fields>(kind ? `${kind}/${id}` : id)) ?? this.refuse(path, words().notFound);
  }

  refuse(path: string, message: string): never {
    return refuse(message, fullPath(this.#prefix, path));
  }
}
