// Records 18 FUNDS_IN, 19 HOLD, 23 SETTLE, 24 REFUND, 28 PERIOD_CLOSE and 29 PAYOUT.
import type { Body, Sentences } from "../body.ts";

/** Where money is entered. */
function place(body: Body): string {
  const exchange = body.has("exchange") ? `在 ${body.organisation("exchange")} ` : "";
  return `${body.organisation("oid")} ${exchange}的${body.flag("guarantee_fund") ? "保证基金" : "账户"}`;
}

export const moneySentences: Sentences = {
  "18": (funds) =>
    `结算银行于 ${funds.time("value_date")} 收到 ${funds.amount("amount_minor")}，记入 ${place(funds)}，转账凭证` +
    funds.paper("bank_reference"),
  "18.correct": (body) =>
    `结算银行更正入金 ${body.object("deposit")}：` +
    (body.has("oid") ? `应为 ${body.units("amount_minor")}，记入 ${place(body)}` : "该款项从未到账") +
    `，原因：${body.quoted("reason")}。误记的款项将被收回；其中已用掉的部分由银行垫付，并由相关机构偿还银行`,
  "19.place": (hold) =>
    `为 ${hold.object("contract")} 第 ${hold.code("milestone")} 期预留买方的 ${hold.units("amount_minor")}，至 ` +
    `${hold.lastValid("expires")} 为止`,
  "19.release": (hold) =>
    `为 ${hold.object("contract")} 第 ${hold.code("milestone")} 期预留的款项重新归买方所有`,
  "23": (settle) =>
    `${settle.object("contract")} 第 ${settle.code("milestone")} 期的 ${settle.units("amount_minor")} 分配给各收益方；` +
    "只有退款才能收回",
  "24": (refund) =>
    `收益 ${refund.object("event")} 中的 ${refund.units("amount_minor")} 退还买方（${refund.term("reason")}）；` +
    "分得其中份额的各方须退回",
  "28": (close) =>
    `结算 ${close.object("agreement")} 自 ${close.time("from")} 至 ${close.lastValid("to")} 的保底：` +
    "保底高于实际收益的，由担保方补足",
  "29.order": (order) =>
    `${order.organisation("payee")} 从其在 ${order.organisation("exchange")} 的账户提取 ${order.amount("amount_minor")}，付至` +
    `银行账户${order.paper("account")}` +
    (order.has("reference") ? `。其编号${order.paper("reference")}只计一次：不会再为它付款` : ""),
  "29.paid": (paid) => `结算银行已付出 ${paid.object("payout")}，转账凭证${paid.paper("bank_reference")}`,
  "29.returned": (returned) =>
    `${returned.object("payout")} 的款项已退回结算银行，转账凭证${returned.paper("bank_reference")}，重新归收款方所有`,
  "29.register": (account) =>
    `${account.organisation("payee")} 要求将其在 ${account.organisation("exchange")} 的 ${account.code("currency")} 付至银行账户 ` +
    `${account.joined("bank_name", "last_four")}，经结算银行确认后生效`,
  "29.confirm": (account) =>
    `结算银行掌握银行账户${account.paper("account")}的信息，${account.organisation("payee")} 从 ` +
    `${account.organisation("exchange")} 提取的 ${account.code("currency")} 付至该账户`,
  "29.withdraw": (account) =>
    `${account.organisation("payee")} 在 ${account.organisation("exchange")} 的 ${account.code("currency")} 不再付至银行账户` +
    account.paper("account"),
};
