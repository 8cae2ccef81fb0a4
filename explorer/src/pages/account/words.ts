import type { ComponentChildren } from "preact";
import { inBothLanguages } from "../../language.ts";

type Part = ComponentChildren;

/** CSV files use these in either language. */
export const englishCauses = {
  funds_in: "deposit",
  deposit_corrected: "deposit corrected",
  settle: "sale",
  refund: "refund",
  period_close: "guarantee",
  hold: "reserved for a contract",
  hold_voided: "reservation released",
  hold_expired: "reservation expired",
  payout: "payout ordered",
  payout_paid: "payout paid",
  payout_returned: "payout returned",
  other: "other",
};

export const words = inBothLanguages(
  {
    title: "Account",
    names: {
      bank: (_oid: Part, exchange: Part): Part => ["The account of ", exchange, " at its bank"],
      fund: (_oid: Part, exchange: Part): Part => ["The guarantee fund of ", exchange],
      avail: (oid: Part, exchange: Part): Part => ["The account of ", oid, " at ", exchange],
      susp: (oid: Part, exchange: Part): Part => ["What is in suspense for ", oid, " at ", exchange],
      claw: (oid: Part, exchange: Part): Part => ["What ", oid, " owes at ", exchange],
      due: (oid: Part, exchange: Part): Part => ["What ", oid, " is owed at ", exchange],
    },
    stands: (name: Part, amount: string): Part => [name, ` stands at ${amount}.`],
    stood: (name: Part, amount: string, period: string): Part => [
      name,
      ` stood at ${amount} at the end of ${period}.`,
    ],
    periods: "Other periods",
    before: (day: string, amount: string) => `Before ${day} it was ${amount}. Since then:`,
    nothing: "Nothing came or went.",
    day: "Posting date",
    what: "What",
    about: "About",
    amount: (currency: string) => `Amount, ${currency}`,
    balance: (currency: string) => `Balance, ${currency}`,
    left: "Closing balance",
    causes: englishCauses,
  },
  {
    title: "账户",
    names: {
      bank: (_oid, exchange) => [exchange, "的银行账户"],
      fund: (_oid, exchange) => [exchange, "的保证基金"],
      avail: (oid, exchange) => [oid, "在", exchange, "的账户"],
      susp: (oid, exchange) => [oid, "在", exchange, "的暂存资金"],
      claw: (oid, exchange) => [oid, "在", exchange, "的欠款"],
      due: (oid, exchange) => [oid, "在", exchange, "的应收款"],
    },
    stands: (name, amount) => [name, `余额为 ${amount}。`],
    stood: (name, amount, period) => [name, `在${period}末的余额为 ${amount}。`],
    periods: "其他期间",
    before: (day, amount) => `${day}之前为 ${amount}，此后：`,
    nothing: "没有变动。",
    day: "入账日期",
    what: "事项",
    about: "相关内容",
    amount: (currency) => `金额（${currency}）`,
    balance: (currency) => `余额（${currency}）`,
    left: "期末余额",
    causes: {
      funds_in: "入金",
      deposit_corrected: "入金更正",
      settle: "销售",
      refund: "退款",
      period_close: "保底",
      hold: "合同资金预留",
      hold_voided: "预留释放",
      hold_expired: "预留到期",
      payout: "申请出金",
      payout_paid: "出金",
      payout_returned: "出金退回",
      other: "其他",
    },
  },
);
