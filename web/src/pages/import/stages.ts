// The records that an import may sign. Their bytes come from the node or from another party, and a long review is
// paged, so nothing else must be able to hide among them.
import { type Draft, type JsonObject, type LedgerRecord, toHex } from "circula";
import { fromBase64Url, plainAmount, wordKey } from "circula/internal";
import { bodyOf, offerIn } from "../../draft/requests.ts";
import { type Kind, onRequest } from "./definition.ts";
import type { PlannedRow } from "./plan.ts";
import { scalarCell } from "./rows.ts";

/** Drafts that are reviewed and confirmed together. */
export interface Stage {
  readonly name: string;
  readonly drafts: readonly Draft[];
}

/** A row and its record have the same body. */
export const plannedBody = ({ step }: PlannedRow) =>
  toHex(fromBase64Url(step?.body ?? "") ?? new Uint8Array());
export const recordBody = ({ fields }: LedgerRecord) => toHex(fields.body);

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
  deposits: { "FundsIn.oid": "deposit", "Payout.paid": "paid", "Payout.returned": "returned" },
};

export const stageOf = (kind: Kind, { bodyType, body = {} }: LedgerRecord) =>
  Object.entries(body)
    .map(([field, value]) => (value ? stageNames[kind][`${bodyType?.name}.${field}`] : undefined))
    .find(Boolean);

/** Whether a deposit has the row's amount and any code, a payout is the one quoted, and a new listing has the row's price. */
export function matchesRow(record: LedgerRecord, cells: JsonObject): boolean {
  const { member, amount, price, payout, flow } = cells;
  const { paid, returned } = bodyOf({ record }, "Payout") ?? {};
  const id = (paid ?? returned)?.payout;
  if (id)
    return isQuoted(id, scalarCell(payout).text) && (paid ? flow === "debit" : !flow || flow === "return");
  const deposit = bodyOf({ record }, "FundsIn");
  const offer = offerIn({ record });
  if (offer && price === onRequest) return offer.model === "negotiated";
  if (offer) return plainAmount(BigInt(offer.price_minor ?? 0), offer.currency ?? "") === price;
  if (!deposit) return true;
  const { oid = "", amount_minor = 0, currency = "" } = deposit;
  const code = wordKey(scalarCell(member).text);
  return !flow && (!code || code.endsWith(oid)) && plainAmount(BigInt(amount_minor), currency) === amount;
}

/** The node finds the payout. This only ensures that the row contains the start of its id. */
const isQuoted = (id: string, text: string) =>
  text
    .normalize("NFKC")
    .toLowerCase()
    .replaceAll(/[^0-9a-z]/g, "")
    .includes(`po${id.slice(3, 19)}`);
