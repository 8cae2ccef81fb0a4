import { inBothLanguages } from "../../language.ts";

export const words = inBothLanguages(
  {
    payer: "Name in the statement",
    reference: "Bank reference",
    unknown: "Not supplied",
    kinds: { deposit: "Deposit", fund: "Guarantee fund", paid: "Payout paid", returned: "Payout returned" },
    totals: {
      deposit: "Total of the deposits",
      paid: "Total of the paid payouts",
      returned: "Total of the returned payouts",
    },
    matches: {
      code: "By member code",
      name: "By registered name",
      chosen: "Chosen by a clerk",
      once: "Chosen by a clerk",
      remembered: "Remembered choice, from the portal",
    },
    differs: "Does not match the statement line",
    returnedToPayer: "Returned to the payer",
    unavailable: {
      noPortal: "This exchange has no portal",
      portalDown: "The portal is unavailable",
      noKey: "Statement lines require a finance key",
    },
    compare:
      "Payers' names and bank references cannot be shown. Compare each row with the bank statement before you sign.",
    notShared:
      "Unmatched money is not listed, choices are not remembered, and a second signer sees no payers' names or bank references. Keep the statement until every row is credited or returned.",
    fromPortal:
      "The portal reports the statement's names and how each member was found, unverified. References match the signed records.",
    unmatched: "Unmatched money",
    unmatchedCount: (transfers: number) => `Unmatched transfers: ${transfers}`,
  },
  {
    payer: "对账单上的户名",
    reference: "银行流水号",
    unknown: "未提供",
    kinds: { deposit: "入金", fund: "保障基金", paid: "出金完成", returned: "出金退回" },
    totals: { deposit: "入金合计", paid: "已支付出金合计", returned: "已退回出金合计" },
    matches: {
      code: "按成员代码匹配",
      name: "按注册名称匹配",
      chosen: "经办人指定",
      once: "经办人指定",
      remembered: "沿用门户保存的指定",
    },
    differs: "与对账单明细不符",
    returnedToPayer: "已退还付款人",
    unavailable: {
      noPortal: "该数据交易机构没有门户",
      portalDown: "门户暂时无法访问",
      noKey: "查看对账单明细需要财务密钥",
    },
    compare: "无法显示付款人名称和银行流水号。签署前请逐行与银行对账单核对。",
    notShared:
      "待认领款项不会列入清单，指定结果不会保存，第二位签署人也看不到付款人名称和银行流水号。请保留对账单，直至每一行都已入账或退还。",
    fromPortal: "户名和成员的匹配方式由门户提供，未经验证。流水号与所签记录一致。",
    unmatched: "待认领款项",
    unmatchedCount: (transfers) => `待认领款项：${transfers} 笔`,
  },
);
