// Validates all values of a form, and collects every error.

import type { Json, JsonObject } from "circula";
import { share } from "../amount.ts";
import { containsPrivateKey } from "../documents/private_key.ts";
import type { ChosenDocument } from "../documents/transfer.ts";
import { words as documentWords } from "../documents/words.ts";
import { fileDigest } from "../file_digest.ts";
import { wholePpm } from "../numbers.ts";
import { currencyOf, needsCurrency } from "./lookup.ts";
import type { Errors, Input, InputSet, Value, Values } from "./model.ts";
import { InputError, readText, refuse } from "./read_text.ts";
import { activeInputs, audiences, currentValue, isBlank, isGroup, itemsOf } from "./values.ts";
import { words } from "./words.ts";

interface Context {
  readonly by: string;
  readonly currency: string;
  readonly errors: Record<string, string>;
  /** By the path of the file that they salt. */
  readonly salts: Record<string, string>;
  readonly documents: ChosenDocument[];
}

const maxTextFileBytes = 1 << 20;
const digests = new WeakMap<File, { salt: string; digest: Promise<string> }>();

/** Hashes each chosen file once. A failed attempt is not cached. */
export function cachedDigest(file: File, salt = ""): Promise<string> {
  const known = digests.get(file);
  const digest = known?.salt === salt ? known.digest : fileDigest(file, { salt });
  digests.set(file, { salt, digest });
  digest.catch(() => digests.delete(file));
  return digest;
}

/** `parsed` has amounts, shares and numbers as bigints, and omits empty inputs. It is complete if `errors` is empty. */
export async function readValues(
  spec: InputSet,
  entered: Values,
): Promise<{ parsed: JsonObject; errors: Errors; documents: ChosenDocument[] }> {
  const values = { ...entered, ...spec.fixed };
  const currency = await currencyOf(spec, values);
  const context: Context = { by: spec.by, currency: currency ?? "CNY", errors: {}, salts: {}, documents: [] };
  for (const input of activeInputs(spec.inputs, values)) {
    const salt = input.salts && (await readOne(input, values[input.path], input.path, context));
    if (salt) context.salts[input.salts] = String(salt);
  }
  const parsed = await readGroup(spec.inputs, values, "", context);
  // The fallback serves only to find other errors: an amount is never converted in a guessed currency.
  const object = spec.inputs.find(({ kind }) => kind === "object");
  if (!currency && object && needsCurrency(spec.inputs)) context.errors[object.path] ??= words().notFound;
  return { parsed, errors: context.errors, documents: context.documents };
}

async function readGroup(
  inputs: readonly Input[],
  values: Values,
  prefix: string,
  context: Context,
): Promise<JsonObject> {
  const parsed: JsonObject = {};
  for (const input of activeInputs(inputs, values)) {
    const isReplaced = inputs.some(({ path, replaces }) => replaces === input.path && !isBlank(values[path]));
    if (isReplaced && isBlank(values[input.path])) continue;
    const read = input.repeated ? readList : readOne;
    const json = await read(input, currentValue(input, values, context.by), prefix + input.path, context);
    if (json !== undefined) parsed[input.path] = json;
  }
  return parsed;
}

async function readList(
  input: Input,
  value: Value,
  position: string,
  context: Context,
): Promise<Json | undefined> {
  const { errors } = context;
  const errorsBefore = Object.keys(errors).length;
  const list: Json[] = [];
  const identity = (item: Json) => (input.kind === "group" ? Object.values(item as JsonObject)[0] : item);
  for (const [at, item] of itemsOf(input, value).entries()) {
    const place = input.kind === "choice" ? position : `${position}.${at}`;
    const json = await readOne(input, item, place, context);
    if (json === undefined) continue;
    if (input.sorted && identity(json) && list.map(identity).includes(identity(json)))
      errors[place] = words().duplicate;
    list.push(json);
  }
  if (Object.keys(errors).length > errorsBefore) return undefined;
  // The SDK would replace an empty list by its default.
  if (list.length === 0 && (input.required || input.default)) errors[position] = words().requiredChoice;
  const shares = list.flatMap((item) => (input.shares && (item as JsonObject)[input.shares]) ?? []);
  const total = shares.reduce((sum: number, ppm) => sum + Number(ppm), 0);
  if (shares.length > 0 && total !== Number(wholePpm)) errors[position] = words().badTotal(share(total));
  // The SDK sorts only the lists at the top level of a form.
  if (input.sorted && input.kind === "text") list.sort();
  return list.length > 0 ? list : undefined;
}

async function readOne(
  input: Input,
  value: Value,
  position: string,
  context: Context,
): Promise<Json | undefined> {
  if (isBlank(value) && !input.required && !input.oneof) return undefined;
  if (input.kind === "group")
    return readGroup(input.members, isGroup(value) ? value : {}, `${position}.`, context);
  try {
    if (isBlank(value)) refuse(missing(input));
    if (value instanceof File) return await readFile(input, value, context.salts[position], context);
    return typeof value === "string" ? readText(input, value, context.currency) : (value as Json);
  } catch (fault) {
    if (!(fault instanceof InputError)) throw fault;
    context.errors[position] = fault.message;
    return undefined;
  }
}

function missing({ kind, source, file }: Input): string {
  if (source || kind === "choice") return words().requiredChoice;
  return file || kind === "digest" ? words().requiredFile : words().required;
}

async function readFile(
  input: Input,
  file: File,
  salt: string | undefined,
  { documents }: Context,
): Promise<Json> {
  const unreadable = () => refuse(words().badFile);
  if (input.file) {
    const text = (await file.slice(0, maxTextFileBytes).text().catch(unreadable)).trim();
    if (containsPrivateKey(text)) refuse(documentWords().privateKey(file.name));
    return input.file === "text" || /^[0-9a-f]{64}$/.test(text) ? text : refuse(words().badSalt);
  }
  const digest = await cachedDigest(file, salt).catch(unreadable);
  if (input.audience) documents.push({ file, digest, salt, audience: audiences.get(file) ?? input.audience });
  return { suite: 1, salted: Boolean(salt), digest };
}
