// Keys of subjects (docs/reference/formats.md, section 8).
//
// A proof of absence is good for any text, and the text stands in the sentence that people read: "there is no
// asset/9F3C…" says nothing about asset/9f3c…, and a key with a line feed in it could say anything. So whoever shows that
// something does not exist asks first whether it could.
import { fromDecimal, fromHex } from "../crypto/bytes.ts";
import { orUndefined } from "../crypto/fault.ts";
import { type SubjectKind, subjectKinds } from "../generated/messages.ts";
import { parseCertificateNumber } from "../values/certificate_number.ts";
import { isOrganisationCode } from "../values/organisation_code.ts";
import { LedgerError } from "../values/problem.ts";
import type { MessageType } from "../wire/message.ts";

const keyBytesMax = 255;

/** "2023-05-01", "2023-05" or "2023". */
function isPeriod(text: string): boolean {
  if (!/^\d{4}(-\d{2}){0,2}$/.test(text) || text < "0001") return false;
  const day = `${text}-01-01`.slice(0, 10);
  const date = new Date(`${day}T00:00:00Z`);
  // A day that there is not becomes another one.
  return !Number.isNaN(date.getTime()) && date.toISOString().startsWith(day);
}

// By the letters of subject_kinds.inc.
const parts: Readonly<Record<string, (text: string) => boolean>> = {
  i: (text) => fromHex(text, 16) !== undefined,
  d: (text) => fromHex(text, 32) !== undefined,
  r: (text) => /^[HUO]$/.test(text),
  n: (text) => fromDecimal(text) !== undefined,
  c: (text) => /^[A-Z]{3}$/.test(text),
  o: isOrganisationCode,
  s: (text) => orUndefined(() => parseCertificateNumber(text), LedgerError) !== undefined,
  p: isPeriod,
  k: (text) => /^(bank|fund|avail|susp|claw|due)$/.test(text),
  x: (text) => {
    const [oid = "", exchange = "", ...more] = text.split("@");
    return more.length === 0 && isOrganisationCode(oid) && isOrganisationCode(exchange);
  },
  a: (text) => /^[!-~]+$/.test(text),
};

export function kindOfKey(key: string): SubjectKind | undefined {
  const [name] = key.split("/", 1);
  return subjectKinds.find((kind) => kind.name === name);
}

function formOf({ forms }: SubjectKind, key: string): number {
  const [, ...found] = key.split("/");
  return forms.findIndex(
    (form) => form.length === found.length && found.every((part, i) => parts[form.charAt(i)]?.(part)),
  );
}

/** Whether a text can be the key of a subject; not whether there is such a subject. */
export function isSubjectKey(key: string): boolean {
  const kind = kindOfKey(key);
  return kind !== undefined && key.length <= keyBytesMax && formOf(kind, key) >= 0;
}

/** What the state of the subject holds. */
export function stateTypeOf(key: string): MessageType<object> | undefined {
  const kind = kindOfKey(key);
  if (!kind) return undefined;
  const { fields, keys } = kind;
  if (keys) return fields[keys.indexOf(key.startsWith("config/faults/") ? "config/faults" : key)];
  return fields[fields.length === 1 ? 0 : formOf(kind, key)];
}
