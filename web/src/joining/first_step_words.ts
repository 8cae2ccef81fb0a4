import { inBothLanguages } from "../language.ts";

export const words = inBothLanguages(
  {
    title: "Get started",
    steps: {
      keys: {
        title: "Register your CDO and finance keys",
        hint: "The CDO key signs orders and contracts. The finance key signs payments.",
      },
      notices: {
        title: "Choose where to receive notices",
        hint: "Some tasks have deadlines. A delivery is accepted automatically unless you reject it in time.",
      },
      funds: {
        title: "Add funds to your account",
        hint: "You can order now, and add funds before you sign the contract.",
      },
      order: { title: "Place your first order", hint: "Choose a product in the catalogue." },
      sell: {
        title: "List your first product",
        hint: "Register your data, create a product and set its price.",
      },
    },
  },
  {
    title: "新手指引",
    steps: {
      keys: {
        title: "登记首席数据官密钥和财务密钥",
        hint: "首席数据官密钥用于签署订单和合同，财务密钥用于付款。",
      },
      notices: { title: "设置通知方式", hint: "部分事项有办理期限。交付后逾期未拒收的，视为验收通过。" },
      funds: { title: "向账户入金", hint: "可先下单，在签署合同前入金即可。" },
      order: { title: "提交第一笔订单", hint: "在产品目录中选择产品。" },
      sell: { title: "挂牌第一个产品", hint: "登记数据、创建产品并设定价格。" },
    },
  },
);
