import { inBothLanguages, type Part } from "../language.ts";

export const words = inBothLanguages(
  {
    views: { current: "In use", ended: "Past" },
    kinds: { file: "File", subscription: "Subscription", api: "API" },
    empty: "Nothing bought yet",
    noneEnded: "No purchase has ended",
    boughtOn: (day: string) => `Bought on ${day}`,
    download: "Download",
    open: "Files and keys",
    keys: "API keys",
    invoices: (count: number) => `Invoices (${count})`,
    buyAgain: "Buy again",
    licences: "List of licences",
    frozenTitle: "A regulator has frozen data that you bought",
    frozenWhy: (titles: Part): Part => [
      "Downloads and API calls are refused until the freeze is lifted: ",
      titles,
    ],
  },
  {
    views: { current: "使用中", ended: "已结束" },
    kinds: { file: "文件", subscription: "订阅", api: "接口" },
    empty: "尚未购买数据",
    noneEnded: "暂无已结束的购买",
    boughtOn: (day) => `${day}购买`,
    download: "下载",
    open: "文件和密钥",
    keys: "API 密钥",
    invoices: (count) => `发票（${count}）`,
    buyAgain: "再次购买",
    licences: "许可清单",
    frozenTitle: "您购买的数据已被监管机构冻结",
    frozenWhy: (titles) => ["解冻前无法下载或调用：", titles],
  },
);
