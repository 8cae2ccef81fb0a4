import { inBothLanguages } from "../../language.ts";
import { type Adapter, type Adapters, computed, prominent } from "./completion.ts";

const words = inBothLanguages(
  {
    price: "The total that the buyer should pay for the milestone, not the refund. It can be 0.",
    claimed: "Price claimed",

    evidence: "Describe the problem in one file, with your proof. The arbitrator and the other side need it.",
    reject: "Also reject the delivery",
    grounds: {
      delivery: "The data did not arrive, or arrived late",
      quality: "The data are incomplete, wrong or not as described",
      usage: "The count of calls is wrong",
      rejection: "The delivery was rejected without cause",
      legality: "The data or their use are unlawful",
      other: "Another problem",
    },
    recall: "Recall that reopens the dispute window",
    withdrawal: "Asset whose withdrawal of consent reopens the window",
  },
  {
    price: "买方就该履约阶段应付的总额，而非退款金额。可以为 0。",
    claimed: "主张应付金额",
    evidence: "请将情况说明和证明材料合为一个文件，供仲裁机构和对方查阅。",
    reject: "同时拒收本次交付",
    grounds: {
      delivery: "未收到数据，或逾期交付",
      quality: "数据缺失、有误或与描述不符",
      usage: "调用量计量有误",
      rejection: "无正当理由拒收",
      legality: "数据或其使用不合法",
      other: "其他问题",
    },
    recall: "使争议期重新起算的召回",
    withdrawal: "因撤回同意而使争议期重新起算的资产",
  },
);

const price = () => ({ price_minor: { allowsZero: true, hint: words().price } });
const evidence = () => ({ evidence: { hint: words().evidence } });
const outcome: Adapter = { inputs: () => ({ ...price(), end_licence: prominent }) };

export const disputeAdapters: Adapters = {
  "dispute open": {
    inputs: () => ({
      price_minor: { ...price().price_minor, caption: words().claimed },
      ground: { source: { list: () => Object.entries(words().grounds) } },
      ...evidence(),
      reject: { ...computed, kind: "flag", caption: words().reject },
      reg_order: { caption: words().recall },
      asset: { caption: words().withdrawal },
    }),
  },
  "dispute reply": { inputs: evidence },
  "dispute agree": outcome,
  "dispute rule": outcome,
};
