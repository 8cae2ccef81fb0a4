import { inBothLanguages } from "../../language.ts";

export const words = inBothLanguages(
  {
    title: "Buy data with a verified title",
    summary: "Datasets, APIs, models and reports. The exchange holds your money until you have the data.",
    categories: "Categories",
    featured: "Featured",
    newest: "New products",
    allProducts: "All products",
    onSale: "Products on sale",
    certified: "Data assets registered",
    deals: "Paid deals in 12 months, at least",
    volume: "Paid sales in 12 months, at least",
    howToBuy: "How to buy",
    steps: {
      join: { title: "Join", note: "Apply online with your business licence." },
      fund: { title: "Add funds", note: "Make a bank transfer to your account at the exchange." },
      buy: {
        title: "Buy and download",
        note: "Check the sample and the licence, then pay from your balance.",
      },
    },
  },
  {
    title: "买数据，产权可查",
    summary: "数据集、接口、模型和报告。款项由数据交易机构保管，您收到数据后才支付给卖方。",
    categories: "按类别浏览",
    featured: "精选产品",
    newest: "最新上架",
    allProducts: "全部产品",
    onSale: "在售产品",
    certified: "已登记数据资产",
    deals: "近一年场内笔数（至少）",
    volume: "近一年场内金额（至少）",
    howToBuy: "如何购买",
    steps: {
      join: { title: "申请加入", note: "在线提交营业执照。" },
      fund: { title: "办理入金", note: "向您在数据交易机构的账户转账。" },
      buy: { title: "购买并下载", note: "查看样例和许可范围，用余额付款。" },
    },
  },
);
