import { inBothLanguages } from "../../language.ts";

export const words = inBothLanguages(
  {
    label: "Restart of the ledger",
    title: (time: string) => `The ledger was restarted on ${time}`,
    loss: (block: string, time: string) =>
      `Records after block ${block} (${time}) may be lost. Check your deposits, purchases and payouts, and send the exchange the receipt of any that is missing.`,
    handIn: "Hand in a receipt",
    payoutsWait: "Payouts wait until the bank's statement has been reconciled.",
  },
  {
    label: "账本重启",
    title: (time) => `账本已于 ${time} 重启`,
    loss: (block, time) =>
      `区块 ${block}（${time}）之后的记录可能已丢失。请核对您的入金、购买和出金；如有缺失，请将其回执发给数据交易机构。`,
    handIn: "提交回执",
    payoutsWait: "银行对账单核对完成前，出金暂缓支付。",
  },
);
