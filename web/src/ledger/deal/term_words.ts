// The terms of a deal, as its page and the payment summary label them.
import { inBothLanguages } from "../../language.ts";

export const words = inBothLanguages(
  {
    stages: {
      order: "Order",
      contract: "Contract",
      funding: "Funding",
      delivery: "Delivery",
      acceptance: "Acceptance",
      settlement: "Settlement",
    },
    quantity: "Quantity",
    acts: "Permitted acts",
    territory: "Territory",
    uses: "Maximum uses",
    validFrom: "Valid from",
    deletion: "Data deletion",
    withinDays: (days: number) => `Within ${days} ${days === 1 ? "day" : "days"} of expiry`,
    anyPurpose: "Any purpose",
  },
  {
    stages: {
      order: "订单",
      contract: "合同",
      funding: "预留款项",
      delivery: "交付",
      acceptance: "验收",
      settlement: "结算",
    },
    quantity: "数量",
    acts: "许可行为",
    territory: "地域",
    uses: "使用次数上限",
    validFrom: "生效日期",
    deletion: "数据删除",
    withinDays: (days) => `到期后 ${days} 天内`,
    anyPurpose: "不限用途",
  },
);
