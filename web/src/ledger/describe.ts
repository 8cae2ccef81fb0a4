// Names any subject by the fields that kinds have in common.

import { money } from "../amount.ts";
import { shortDay } from "../time.ts";
import type { CommonFields } from "./deal/next.ts";
import { hasUnitPrice } from "./listing_price.ts";
import { nameOf } from "./names.ts";
import { subjectKey } from "./subject_address.ts";
import { choiceWord } from "./words.ts";

const parties = [
  "buyer",
  "seller",
  "licensee",
  "payee",
  "objector",
  "oid",
  "proposed_by",
  "by",
  "holder",
  "lender",
  "operator",
  "receiver",
  "provider",
] as const;
type TextField = (typeof parties)[number] | "title" | "asset" | "status" | "proposed_at_ms" | "model";

export type SubjectFields = Omit<CommonFields, "scope"> & { readonly [Name in TextField]?: string } & {
  readonly profile?: { readonly name?: string };
  readonly content?: { readonly name?: string };
  readonly proposed?: { readonly name?: string };
  readonly description?: { readonly title?: string };
  readonly terms?: { readonly principal?: string; readonly agent?: string; readonly currency?: string };
  readonly scope?: { readonly subject?: string; readonly organisation?: string };
  readonly freeze?: {
    readonly subject?: string;
    readonly organisation?: string;
    readonly account?: { readonly oid?: string };
  };
};

// docs/reference/records/common.md, "Subject visibility"
const publicKinds =
  `org key asset product right certificate agreement pins listing listing_details bank trade_certificate config
  attestation decision resolution title data voucher objection reg_order recall frozen unfrozen grant catalogue
  clearing pledged operation operated reserved protection royalties tariff offer`.split(/\s+/);

export const isPublicKind = (kind: string) => publicKinds.includes(kind);

const nameOfId = (id: string | undefined) => (id ? nameOf(subjectKey(id)) : undefined);

/** The subject's own name, or else the title and the party (other than `reader`) that it concerns. Can be empty. */
export async function subjectName(fields: SubjectFields, reader?: string): Promise<string> {
  const { profile, title, description, product, subject, asset, freeze, scope } = fields;
  const own = profile?.name ?? title ?? description?.title ?? (fields.content ?? fields.proposed)?.name;
  if (own) return own;
  const party = [...parties.map((name) => fields[name]), fields.terms?.agent, fields.terms?.principal].find(
    (oid) => oid && oid !== reader,
  );
  const ids = [
    product ?? subject ?? asset ?? fields.catalogue ?? freeze?.subject ?? scope?.subject,
    party ?? freeze?.organisation ?? freeze?.account?.oid ?? scope?.organisation,
  ];
  return (await Promise.all(ids.map(nameOfId))).filter(Boolean).join(" · ");
}

export function subjectAmount({
  model,
  total_minor,
  amount_minor,
  gross_minor,
  price_minor,
  secured_minor,
  currency,
}: SubjectFields): string {
  if (!hasUnitPrice(model)) return "";
  const minor = total_minor ?? amount_minor ?? gross_minor ?? price_minor ?? secured_minor;
  return minor && currency ? money(minor, currency) : "";
}

/** One line that distinguishes the subject from others of its kind. */
export async function describeSubject(fields: SubjectFields, reader?: string): Promise<string> {
  const { status, proposed_at_ms } = fields;
  const details = [
    subjectAmount(fields),
    proposed_at_ms && shortDay(proposed_at_ms),
    status && choiceWord(status),
  ];
  return [await subjectName(fields, reader), ...details].filter(Boolean).join(" · ");
}
