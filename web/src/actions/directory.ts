// The title of each form, and the chains that accept it.

import { recordTypes, type Shape } from "circula";
import { type FormKind, forms } from "../forms/catalogue.ts";
import { language } from "../language.ts";
import { recordTypeLabel } from "../ledger/labels/labels.ts";
import { readSubject, rulesInForce } from "../ledger/queries.ts";
import { words } from "./words.ts";

export interface Chain extends Pick<Shape<"ChainState">, "active" | "clock"> {
  readonly rules: number;
}

/** Record bodies by the rules version that added them. Genesis lists the active types of rules 1. */
const addedBodies: Readonly<Record<number, readonly string[]>> = {
  2: [
    "TitleApplication",
    "TitleUpdate",
    "TitleDecision",
    "Objection",
    "Licence",
    "DepositChange",
    "PayoutRequest",
    "RegOrder",
    "Resolution",
  ],
  3: [
    "Attest",
    "Clearing",
    "DetailedListing",
    "Usage",
    "ApprovalPolicy",
    "Delegate",
    "Dispute",
    "PurchasedLicence",
    "AgreementV2",
    "AuthorisedOperation",
    "PayoutRecovery",
    "Pledge",
    "RegEnforcement",
    "Share",
  ],
  5: ["StandingOffer", "OfferedContract"],
};

const typeOf = (kind: FormKind) => recordTypes.find(({ body }) => body === forms.get(kind)?.body);

export const recordLabel = (kind: FormKind) => recordTypeLabel(typeOf(kind)?.name);

export function formTitle(kind: FormKind): string {
  const titles: Readonly<Record<string, string>> = words().titles;
  return titles[kind] ?? forms.get(kind)?.title?.[language()] ?? recordLabel(kind);
}

export function supports({ rules, active = [], clock }: Chain, kind: FormKind): boolean {
  const record = typeOf(kind);
  if (!record || (record.name === "CLOCK" && clock !== "scripted")) return false;
  const [since] = Object.entries(addedBodies).find(([, bodies]) => bodies.includes(record.body.name)) ?? [];
  return since
    ? rules >= Number(since)
    : active.some(({ type, version }) => type === record.type && version === record.version);
}

export async function loadChain(signal: AbortSignal): Promise<Chain> {
  const [rules, { fields }] = await Promise.all([
    rulesInForce(signal),
    readSubject<Shape<"ChainState">>("config/chain", signal),
  ]);
  return { ...fields, rules };
}
