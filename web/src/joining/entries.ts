// The values of the application form, and their checks.

import type { SignatureScheme } from "circula";
import { isOrganisationCode } from "circula/internal";
import { isSite } from "../connection.ts";
import type { ApplicationKind } from "../identity/backup.ts";
import { isMailAddress } from "../identity/input.ts";
import { maxNameBytes } from "../identity/key_names.ts";
import { halfWidth } from "../numbers.ts";
import { type Application, byteLength } from "./application.ts";
import { words } from "./words.ts";

/** A lost key is replaced by an application of the kind "key" or "recovery". */
export type Purpose = "join" | "key" | "lost";

export type TextField =
  | "oid"
  | "name"
  | "region"
  | "industry"
  | "usage"
  | "replaces"
  | "person"
  | "email"
  | "phone"
  | "passphrase"
  | "repeated";

export interface Entries extends Readonly<Record<TextField, string>> {
  readonly kind: ApplicationKind;
  readonly kinds: readonly string[];
  /** Of the keys that the form creates. */
  readonly scheme: SignatureScheme;
  readonly licence?: File | undefined;
}

export type Errors = { readonly [Name in keyof Entries]?: string | undefined };

export const minPassphrase = 10;
const maxProfileNameBytes = 120;

export function initialEntries(kind: ApplicationKind, usage = "", from?: Application): Entries {
  return {
    kind,
    usage,
    oid: from?.oid ?? "",
    name: from?.profile?.name ?? "",
    region: from?.profile?.region ?? "",
    industry: from?.profile?.industry ?? "",
    kinds: from?.profile?.kinds ?? [],
    replaces: from?.replaces ?? "",
    person: from?.contact.name ?? "",
    email: from?.contact.email ?? "",
    phone: from?.contact.phone ?? "",
    scheme: "ed25519",
    passphrase: "",
    repeated: "",
  };
}

/** Accepts lower case, full-width characters and the groups in which people copy a code. */
export const readCode = (typed: string) =>
  halfWidth(typed).replaceAll(/[\s-]/g, "").toUpperCase().replace(/^LEI:/, "lei:");

/** The ledger refuses names with invisible characters or unusual spaces, which pasted text often has. */
const readName = (typed: string) =>
  typed
    .replaceAll(/\p{Cf}/gu, "")
    .replaceAll(/[\s\p{Cc}]+/gu, " ")
    .trim();

export const tidied = (entries: Entries): Entries => ({
  ...entries,
  oid: readCode(entries.oid),
  name: readName(entries.name),
  person: readName(entries.person),
  email: halfWidth(entries.email),
  phone: halfWidth(entries.phone),
});

export interface Needs {
  readonly purpose: Purpose;
  readonly needsPassphrase: boolean;
  readonly hasLicence: boolean;
  readonly licenceBytes: number;
}

/** `entries` must be tidied. */
export function check(
  entries: Entries,
  { purpose, needsPassphrase, hasLicence, licenceBytes }: Needs,
): Errors {
  const say = words().errors;
  const { kind, oid, licence, passphrase } = entries;
  const unless = (isValid: unknown, error: string) => (isValid ? undefined : error);
  const name = (text: string, missing: string, limit: number) =>
    unless(text, missing) ?? unless(byteLength(text) <= limit, say.tooLong(limit));
  const licenceError = licence
    ? unless(
        licence.size > 0 && licence.size <= licenceBytes,
        say.licenceSize(licence.name, licenceBytes / 2 ** 20),
      )
    : unless(hasLicence, say.licence);
  return {
    oid: unless(isOrganisationCode(oid), oid.length === 18 ? say.mistypedCode(oid) : say.code),
    person: name(entries.person, say.person, maxNameBytes),
    email: unless(isMailAddress(entries.email), say.email),
    phone: unless(/^(\+?[\d ()-]{5,30})?$/.test(entries.phone), say.phone),
    ...(kind === "join" && {
      name: name(entries.name, say.name, maxProfileNameBytes),
      region: unless(entries.region, say.choose),
      industry: unless(entries.industry, say.choose),
      kinds: unless(entries.kinds.length > 0, say.roles),
    }),
    ...(kind !== "key" && { licence: licenceError }),
    ...(kind === "key" && purpose === "key" && !isSite && { usage: unless(entries.usage, say.choose) }),
    ...(kind === "key" && purpose === "lost" && { replaces: unless(entries.replaces, say.choose) }),
    ...(needsPassphrase && {
      passphrase: unless(Array.from(passphrase).length >= minPassphrase, say.passphrase(minPassphrase)),
      repeated: unless(entries.repeated === passphrase, say.repeated),
    }),
  };
}
