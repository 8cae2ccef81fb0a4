import { inBothLanguages } from "../../language.ts";

export const words = inBothLanguages(
  {
    summary: "Transfers from a balance at an exchange to a bank account.",
    totals: { ordered: "Awaiting the bank", paid: "Paid to date", returned: "Returned" },
    count: (count: number): string => (count === 1 ? "1 payout" : `${count} payouts`),
    history: "Payout history",
    empty: "No payouts yet",
    completed: "Completed",
    confirm: "Confirm",
    confirmAll: "Confirm payouts",
    lateReturn: "Record return",
    forms: {
      "payout-account register": "Register a bank account",
      "payout-account confirm": "Confirm a bank account",

      "payout residual": "Pay out a former member or the guarantee fund",
    },

    chooseBalance: "Choose a balance",
    choose: "Choose",
    available: "Available balance",
    noBalance: "No funds available for payout",
    noExchange: "The exchange in this link does not exist",
    tooMuch: (amount: string) => `Enter no more than your available balance of ${amount}.`,
    invalidAmount: (example: string) => `Enter the amount in digits, such as ${example}.`,
    zero: "Enter an amount greater than zero.",
    wholeBalance: "Whole balance",
    account: "Bank account",
    accountHint:
      "Enter the account number that the settlement bank has on file. This page cannot check it. The ledger stores only its digest (a digital fingerprint), which the bank can compare before it pays.",
    enterAccount: "Enter a bank account.",
    chooseAccount: "Choose a bank account.",
    duplicate: "Possible duplicate",
    duplicateWhy: (amount: string, at: string) =>
      `You requested ${amount} on ${at}. A second request is paid separately.`,
    viewPayouts: "View payouts",
  },
  {
    summary: "将在数据交易机构的余额划转至银行账户。",
    totals: { ordered: "待银行处理", paid: "累计出金", returned: "已退回" },
    count: (count) => `${count} 笔`,
    history: "出金记录",
    empty: "暂无出金记录",
    completed: "完成日期",
    confirm: "确认",
    confirmAll: "确认出金",
    lateReturn: "登记退汇",
    forms: {
      "payout-account register": "登记银行账户",
      "payout-account confirm": "确认银行账户",

      "payout residual": "清退已退出成员的资金或保障基金",
    },

    chooseBalance: "选择出金账户",
    choose: "选择",
    available: "可用余额",
    noBalance: "暂无可出金的余额",
    noExchange: "链接中的数据交易机构不存在",
    tooMuch: (amount) => `金额不能超过可用余额 ${amount}。`,
    invalidAmount: (example) => `请用阿拉伯数字填写完整金额，例如 ${example}。`,
    zero: "请输入大于零的金额。",
    wholeBalance: "全部余额",
    account: "收款银行账户",
    accountHint:
      "请填写在结算银行预留的账号。本页无法校验账号；账本只保存其哈希值（数字指纹），供银行在出金前比对。",
    enterAccount: "请填写银行账户。",
    chooseAccount: "请选择银行账户。",
    duplicate: "可能重复申请",
    duplicateWhy: (amount, at) => `您已于${at}申请出金 ${amount}。再次申请将另行出金。`,
    viewPayouts: "查看出金记录",
  },
);
