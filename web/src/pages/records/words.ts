import { inBothLanguages } from "../../language.ts";

export const words = inBothLanguages(
  {
    summary: "Items that your organisation has handled or is party to, most recent first.",
    views: {
      registrations: "Registrations",
      requests: "Transfers and changes",
      objections: "Objections",
      payouts: "Payouts",
      agreements: "Revenue agreements",
      licences: "Licences",
    },
    empty: "No records yet",
  },
  {
    summary: "本机构经办或参与的事项，按更新时间倒序排列。",
    views: {
      registrations: "登记情况",
      requests: "转让与变更",
      objections: "异议",
      payouts: "出金",
      agreements: "收益分配协议",
      licences: "许可",
    },
    empty: "暂无记录",
  },
);
