// Reads the ledger state on which a form depends.

import type { Shape } from "circula";
import { ask } from "../api.ts";
import { readSubject, unless } from "../ledger/queries.ts";
import { isObjectId, subjectKey } from "../ledger/subject_address.ts";
import type { Input, InputSet, Values } from "./model.ts";
import { currentValue, textOf } from "./values.ts";

/** Undefined if the subject does not exist or is not readable. */
export async function lookUp<Fields>(keyOrId: string): Promise<Fields | undefined> {
  const ifPresent = unless("E_NOT_FOUND", "E_NOT_PARTY", "E_REQUEST");
  return (await ifPresent(readSubject<Fields>(subjectKey(keyOrId))))?.fields;
}

/** A founding member was admitted by no exchange, so it has a default only if just one exchange keeps accounts. */
export async function homeExchange(oid: string): Promise<string | undefined> {
  const { admitted_by, kinds } = (await lookUp<Shape<"OrgState">>(oid)) ?? {};
  if (admitted_by || kinds?.includes("exchange")) return admitted_by || oid;
  const { subjects } = await ask<{ subjects: { id: string }[] }>("/v1/subjects?prefix=bank/&limit=1000");
  const [only, ...others] = new Set(subjects.map(({ id }) => id.split("/")[0]));
  return others.length === 0 ? only : undefined;
}

/** The id in the form's first object input, or "" until it is complete. */
export function selectedObject({ inputs }: InputSet, values: Values): string {
  const id = textOf(values[inputs.find(({ kind }) => kind === "object")?.path ?? ""]).trim();
  return isObjectId(id) ? id : "";
}

export function statedCurrency({ inputs, by, currency }: InputSet, values: Values): string | undefined {
  const input = inputs.find(({ kind }) => kind === "currency");
  return input
    ? textOf(currentValue(input, values, by))
        .normalize("NFKC")
        .trim() || input.default
    : currency;
}

export const needsCurrency = (inputs: readonly Input[]): boolean =>
  inputs.some(({ kind, members }) => kind === "amount" || kind === "unit_price" || needsCurrency(members));

export async function currencyOf(spec: InputSet, values: Values): Promise<string | undefined> {
  const stated = statedCurrency(spec, values);
  const id = selectedObject(spec, values);
  if (stated || !id || !needsCurrency(spec.inputs)) return stated;
  return (await lookUp<{ currency?: string }>(id))?.currency;
}
