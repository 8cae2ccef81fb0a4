import type { ComponentChildren } from "preact";
import { count } from "../../amount.ts";
import { inBothLanguages } from "../../language.ts";

type Part = ComponentChildren;

export const words = inBothLanguages(
  {
    title: "Organisation",
    unknown: "No organisation has this code.",
    unknownHow: "Organisations are also found by their name.",
    search: "Search for it",

    since: (name: Part, kinds: Part, on: string): Part => [
      name,
      " has taken part as ",
      kinds,
      ` since ${on}.`,
    ],
    suspended: (name: Part, on: string): Part => [
      name,
      ` has been suspended since ${on}: nothing that it signs counts.`,
    ],
    left: (name: Part, on: string): Part => [name, ` left this ledger on ${on}.`],
    owns: (titles: number, products: number) => {
      const parts = [
        titles > 0 && `holds ${several(titles, "title")}`,
        products > 0 && `has ${several(products, "product")} on sale`,
      ];
      return ` It ${parts.filter(Boolean).join(" and ")}.`;
    },

    code: "Code",
    kinds: "Takes part as",
    region: "Region",
    everywhere: "the whole country",
    industry: "Industry",
    admittedBy: "Admitted by",
    founding: "the founding members",
    parent: "Belongs to",
    state: "State",
    suspendedBy: (by: Part): Part => ["suspended by ", by],
    reason: "Reason",

    holdings: "What it holds",
    noHoldings: "It holds no title.",
    name: "Title",
    until: "State",
    inForceUntil: (on: string) => `in force until ${on}`,

    offers: "What it sells",
    offersThere: "What is on sale there",
    noOffers: "It has registered no product.",
    noOffersThere: "Nothing is on sale there.",
    product: "Product",
    exchange: "Exchange",
    price: "Price",
    notOnSale: "not on sale",
    onRequest: "by agreement",
    free: "free",

    signed: "What it has signed",
    contracts: "Contracts",
    contractsForParties: "Contracts are for their parties. Sign in to see yours.",
    noContracts: "You may read no contract of this organisation.",
    on: "Signed",
    between: "From whom to whom",
    amount: "Amount",
    agreements: "Agreements about income",
    noAgreements: "No public revenue agreements.",
    agreement: "Agreement",
    from: "From",
    to: "Until",
    decisions: "Decisions of the members",
    decision: "Decision",
    decisionStates: { open: "open", enacted: "in force", vetoed: "stopped by a veto" },
  },
  {
    title: "机构",
    unknown: "没有使用此代码的机构。",
    unknownHow: "也可按机构名称查询。",
    search: "查询此代码",

    since: (name, kinds, on) => [name, `自${on}起，作为`, kinds, "参与本账本。"],
    suspended: (name, on) => [name, `自${on}起已被暂停，其签署的内容无效。`],
    left: (name, on) => [name, `已于${on}退出本账本。`],
    owns: (titles, products) => {
      const parts = [
        titles > 0 && `持有\u00a0${count(titles)}\u00a0项产权`,
        products > 0 && `在售产品\u00a0${count(products)}\u00a0项`,
      ];
      return `${parts.filter(Boolean).join("，")}。`;
    },

    code: "代码",
    kinds: "身份",
    region: "地区",
    everywhere: "全国",
    industry: "行业",
    admittedBy: "准入机构",
    founding: "创始成员",
    parent: "隶属于",
    state: "状态",
    suspendedBy: (by) => ["由", by, "暂停"],
    reason: "理由",

    holdings: "持有的产权",
    noHoldings: "未持有产权。",
    name: "产权",
    until: "状态",
    inForceUntil: (on) => `有效期至${on}`,

    offers: "销售的产品",
    offersThere: "在此销售的产品",
    noOffers: "未登记产品。",
    noOffersThere: "没有在售产品。",
    product: "产品",
    exchange: "数据交易机构",
    price: "价格",
    notOnSale: "未上架",
    onRequest: "协商",
    free: "免费",

    signed: "签署的内容",
    contracts: "合同",
    contractsForParties: "合同仅向当事方开放，请登录后查看。",
    noContracts: "您无权查看该机构的合同，或该机构没有合同。",
    on: "签署日期",
    between: "卖方 → 买方",
    amount: "金额",
    agreements: "收益分配协议",
    noAgreements: "没有公开的收益分配协议。",
    agreement: "协议",
    from: "起始",
    to: "终止",
    decisions: "成员决议",
    decision: "决议",
    decisionStates: { open: "未决", enacted: "已生效", vetoed: "已被否决" },
  },
);

function several(number: number, what: string): string {
  return `${count(number)}\u00a0${what}${number === 1 ? "" : "s"}`;
}
