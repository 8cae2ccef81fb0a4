// The details of a registered bank account, as a document (docs/reference/formats.md, "Payout account digests").

import { LedgerError, type Shape, toHex } from "circula";
import { accountDigest, fromHex, referenceForm } from "circula/internal";
import { findDocuments } from "../documents/list.ts";
import { portalsOf } from "../documents/portals.ts";
import { download } from "../documents/transfer.ts";
import { hasPortal } from "../documents/with_portal.tsx";
import { orUndefined } from "../or_undefined.ts";
import type { AccountAt } from "./address.ts";

export type BankAccount = Shape<"PayoutAccount">;
export type DetailFields = Readonly<Record<"holder" | "bank" | "number", string>>;

export interface SaltedDetails {
  readonly text: string;
  /** In hex. */
  readonly salt: string;
}

export const maxDetailsBytes = 4096;

export const accountsKey = (payee: string, { exchange, currency }: AccountAt) =>
  `payout_accounts/${payee}@${exchange}/${currency}`;

export const accountName = ({ bank_name, last_four }: BankAccount) => `${bank_name} ${last_four}`;

/** Empty if the text has no normal form. */
export const normalised = (text: string) => orUndefined(() => referenceForm(text), LedgerError) ?? "";

/** Normalising would remove the spaces in a name, so they become underscores first. */
export const detailsText = ({ holder, bank, number }: DetailFields) =>
  normalised([holder, bank, number].map((part) => part.trim().replaceAll(/\s+/g, "_")).join("|"));

/** Undefined for free text, which the command line also accepts. */
export function fieldsIn(text: string): DetailFields | undefined {
  const [holder, bank, number, ...rest] = normalised(text).replaceAll("_", " ").split("|");
  return holder && bank && number && rest.length === 0 ? { holder, bank, number } : undefined;
}

/** Undefined if the text or the salt is invalid. */
export const detailsDigest = ({ text, salt }: SaltedDetails) =>
  orUndefined(() => toHex(accountDigest(text, fromHex(salt) ?? new Uint8Array()).digest), LedgerError);

/** The payee chooses the last four digits on the ledger, so they must agree with the details too. */
export function matchesAccount(details: SaltedDetails, { account, last_four = "" }: BankAccount): boolean {
  const hasDigits =
    fieldsIn(details.text)?.number.endsWith(last_four) ?? normalised(details.text).includes(last_four);
  return hasDigits && account?.digest !== undefined && detailsDigest(details) === account.digest;
}

/** Null if no portal has them. Rejects with MISMATCH if the portal's copy has another digest. */
export async function fetchDetails(
  payee: string,
  at: AccountAt,
  digest: string,
  signal: AbortSignal,
): Promise<SaltedDetails | null> {
  if (!(await hasPortal())) return null;
  const subject = accountsKey(payee, at);
  const wanted = [{ field: "account", digest, salted: true }];
  const [listed] = await findDocuments(subject, wanted, await portalsOf(subject, at.exchange), signal);
  if (listed?.document.status !== "stored" || Number(listed.document.size_bytes) > maxDetailsBytes)
    return null;
  return { text: await (await download(listed.document, listed)).text(), salt: listed.document.salt ?? "" };
}
