// Records 18 FUNDS_IN, 19 HOLD, 23 SETTLE, 24 REFUND, 28 PERIOD_CLOSE and 29 PAYOUT.
import type { Body, Sentences } from "../body.ts";

const forFund = (body: Body) => (body.flag("guarantee_fund") ? "the guarantee fund of " : "");

function corrected(body: Body): string {
  const owner = body.organisation("oid");
  return owner ? `it was ${body.units("amount_minor")} for ${forFund(body)}${owner}` : "it never came";
}

export const moneySentences: Sentences = {
  "18": (funds) =>
    `The settlement bank has received ${funds.amount("amount_minor")} for ${forFund(funds)}${funds.organisation("oid")} at ` +
    `${funds.organisation("exchange")} on ${funds.time("value_date")}, as the transfer ${funds.paper("bank_reference")}`,
  "18.correct": (body) =>
    `The settlement bank corrects the deposit ${body.object("deposit")}: ${corrected(body)}, because ` +
    `${body.quoted("reason")}. What was credited wrongly is taken back. If part of it is spent, the bank pays that part, ` +
    "and is owed it",
  "19.place": (hold) =>
    `${hold.units("amount_minor")} of the buyer are held for milestone ${hold.code("milestone")} of ` +
    `${hold.object("contract")} until ${hold.lastValid("expires")}`,
  "19.release": (hold) =>
    `The money held for milestone ${hold.code("milestone")} of ${hold.object("contract")} is the buyer's again`,
  "23": (settle) =>
    `${settle.units("amount_minor")} for milestone ${settle.code("milestone")} of ${settle.object("contract")} go to those ` +
    "who share its income; only a refund takes them back",
  "24": (refund) =>
    `${refund.units("amount_minor")} of the income ${refund.object("event")} are given back to the buyer ` +
    `(${refund.term("reason")}); whoever had a share of them returns it`,
  "28": (close) =>
    `The guarantees of ${close.object("agreement")} are settled for the days from ${close.time("from")} through ` +
    `${close.lastValid("to")}: who guaranteed more than was earned pays the rest`,
  "29.order": (order) =>
    `${order.organisation("payee")} is paid ${order.amount("amount_minor")} out of its account at ` +
    `${order.organisation("exchange")}, to the bank account ${order.paper("account")}` +
    (order.has("reference")
      ? `. Its reference ${order.paper("reference")} counts once: nothing else is paid for it`
      : ""),
  "29.paid": (paid) =>
    `The settlement bank has paid out ${paid.object("payout")}, as its transfer ${paid.paper("bank_reference")}`,
  "29.returned": (returned) =>
    `The money of ${returned.object("payout")} came back to the settlement bank, as its transfer ` +
    `${returned.paper("bank_reference")}, and is the payee's again`,
  "29.register": (account) =>
    `${account.organisation("payee")} wants its ${account.code("currency")} from ${account.organisation("exchange")} paid ` +
    `to its bank account ${account.joined("bank_name", "last_four")}, once the settlement bank has confirmed it`,
  "29.confirm": (account) =>
    `The settlement bank has the details of the bank account ${account.paper("account")}, and pays to it what ` +
    `${account.organisation("payee")} orders in ${account.code("currency")} from ${account.organisation("exchange")}`,
  "29.withdraw": (account) =>
    `No more ${account.code("currency")} of ${account.organisation("payee")} at ${account.organisation("exchange")} are ` +
    `paid to the bank account ${account.paper("account")}`,
};
