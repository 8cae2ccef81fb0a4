import { inBothLanguages } from "../../language.ts";

export const words = inBothLanguages(
  {
    summary: "Money that the settlement bank has received for members' accounts.",
    noAccount: "Only an exchange and its settlement bank can record deposits",
    recent: "Recent deposits",
    empty: "No recent deposits",
    truncated: (count: number) => `The table and its CSV file contain only the latest ${count} deposits.`,
    valueDate: "Value date",
    statuses: { credited: "Credited", fund: "Guarantee fund", reversed: "Reversed" },
    correct: "Make correction",

    record: "Record deposits",
    bankSigns: "The deposit is credited once the settlement bank has signed it.",
    deposit: (number: number) => `Deposit ${number}`,
    memberHint: "Members of other exchanges are not listed, because they deposit at their own exchange.",
    sameReference: (number: number) =>
      `Same as deposit ${number}. Each deposit needs its own bank reference.`,
    reference: "Bank reference",
    referenceHint: "The transaction number on the bank statement. Each can be used once.",
    guaranteeFund: "Credit the guarantee fund",
    add: "Add another deposit",
    limit: (count: number) => `One signature covers up to ${count} deposits.`,
    viewDeposits: "View deposits",
  },
  {
    summary: "结算银行为成员账户收到的款项。",
    noAccount: "只有数据交易机构及其结算银行可以记录入金",
    recent: "近期入金",
    empty: "近期没有入金",
    truncated: (count) => `本表及其 CSV 文件仅包含最近 ${count} 笔入金。`,
    valueDate: "到账日期",
    statuses: { credited: "已入账", fund: "保障基金", reversed: "已冲正" },
    correct: "更正",

    record: "记录入金",
    bankSigns: "入金经结算银行签署后入账。",
    deposit: (number) => `第 ${number} 笔入金`,
    memberHint: "其他数据交易机构的成员须在其所属机构入金，因此不在列表中。",
    sameReference: (number) => `与第 ${number} 笔入金相同。请填写本笔入金的银行流水号。`,
    reference: "银行流水号",
    referenceHint: "银行对账单上的交易流水号，不可重复使用。",
    guaranteeFund: "计入保障基金",
    add: "再添加一笔",
    limit: (count) => `一次签名最多登记 ${count} 笔。`,
    viewDeposits: "查看入金记录",
  },
);
