// The records that an import may sign. Their bytes come from the node or from another party, and a long review is
// paged, so nothing else must be able to hide among them.
import type { Draft, JsonObject, LedgerRecord } from "circula";
import { plainAmount, wordKey } from "circula/internal";
import { bodyOf, offerIn } from "../../draft/requests.ts";
import { type Kind, onRequest } from "./definition.ts";
import { scalarCell } from "./rows.ts";

/** Drafts that are reviewed and confirmed together. */
export interface Stage {
  readonly name: string;
  readonly drafts: readonly Draft[];
}

/** Whether an outcome suggests that a concurrent import was first. A new plan then finds its result. */
export const isOvertaken = (stage: string | undefined, code: string) =>
  code === "E_REPLAY" || (code === "E_DUPLICATE" && stage === "register");

const certification = { "Certify.notice": "notice", "Certify.issue": "certify" };

/** By the record's body and a field that it sets. */
const stageNames: Readonly<Record<Kind, Readonly<Record<string, string>>>> = {
  catalogue: { "Share.enter": "enter", "Share.change": "change", "Share.publish": "publish" },
  members: { "Org.register": "admit", "Org.update": "update" },
  assets: {
    ...certification,
    "AssetRegister.description": "register",
    "TitleUpdate.change": "change",
    "TitleDecision.answer": "approve",
  },
  products: {
    ...certification,
    "Product.register": "register",
    "Product.version": "version",
    "Agreement.register": "agreement",
    "Listing.list": "list",
    "Listing.price": "price",
    "DetailedListing.list": "list",
    "DetailedListing.describe": "describe",
  },
  deposits: { "FundsIn.oid": "deposit" },
};

export const stageOf = (kind: Kind, { bodyType, body = {} }: LedgerRecord) =>
  Object.entries(body)
    .map(([field, value]) => (value ? stageNames[kind][`${bodyType?.name}.${field}`] : undefined))
    .find(Boolean);

/** Whether a deposit has the row's member and amount, and a new listing the row's price. */
export function matchesRow(record: LedgerRecord, { member, amount, price }: JsonObject): boolean {
  const deposit = bodyOf({ record }, "FundsIn");
  const offer = offerIn({ record });
  if (offer && price === onRequest) return offer.model === "negotiated";
  if (offer) return plainAmount(BigInt(offer.price_minor ?? 0), offer.currency ?? "") === price;
  if (!deposit) return true;
  const { oid = "", amount_minor = 0, currency = "" } = deposit;
  return (
    wordKey(scalarCell(member).text).endsWith(oid) && plainAmount(BigInt(amount_minor), currency) === amount
  );
}
