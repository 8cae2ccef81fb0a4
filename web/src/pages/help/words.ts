import { inBothLanguages } from "../../language.ts";

export const words = inBothLanguages(
  {
    buying: "Buying data",
    topics: {
      pay: {
        question: "How do I pay?",
        answer:
          "You pay from your balance at the exchange. Select “Add funds”, and make the bank transfer that the page describes. The money appears once the bank has recorded it. When you buy, the price is put on hold: the seller gets it only after the delivery is accepted.",
      },
      get: {
        question: "Where is my data?",
        answer:
          "Download the file, or create an API key, under “My purchases”. Some sellers deliver by hand, and the order then shows the due date. If WeChat blocks the download, copy the link, or open the page in a browser.",
      },
      accept: {
        question: "Must I do anything after the download?",
        answer:
          "Check the data, and accept or reject it under “To do”. If you do nothing before the deadline shown there, the delivery counts as accepted and the seller is paid.",
      },
      wrong: {
        question: "What if the data is wrong or late?",
        answer:
          "Reject the delivery before the deadline, and write to the seller from the order. If it does not deliver in time, you can terminate the contract and get back the money on hold. If you cannot agree, open a dispute from the order.",
      },
      renew: {
        question: "How do I renew, cancel or get a refund?",
        answer:
          "Use the buttons under “My purchases”. Nothing renews automatically: we remind you 14 days before a subscription ends, and you can renew in its last 30 days. Cancelling returns the money for the months that have not started. The seller decides on any other refund.",
      },
      invoice: {
        question: "How do I get an invoice?",
        answer:
          "Enter your invoice details under “My purchases”. The seller issues the invoice, which then appears beside the purchase.",
      },
      leave: {
        question: "Can I get unspent money back?",
        answer:
          "Yes. Register your bank account under Payouts. A day after the bank confirms it, you can request a payout of your available balance. Money on hold for an order is not available.",
      },
    },
    yourAccount: "Your account",
    accountTopics: {
      password: {
        question: "What if I forget my password or lose my phone?",
        answer:
          "Select “Forgot your password?” when you sign in, and use the recovery code that you wrote down. Remove a lost phone under “Settings”. If somebody has used it, also select “Replace system key”.",
      },
      trust: {
        question: "Who can sign for my company?",
        answer:
          "Anybody who has your password or recovery code, so never share them. The exchange runs this site and could capture both. To avoid that risk, ask it how to join with your own keys.",
      },
    },
    otherQuestions: "For other questions, contact:",
  },
  {
    buying: "购买数据",
    topics: {
      pay: {
        question: "如何付款？",
        answer:
          "用您在数据交易机构的余额付款。点击“办理入金”，按页面提示转账，银行入账后即可使用。购买时款项先被预留，交付通过验收后才支付给卖方。",
      },
      get: {
        question: "在哪里获取数据？",
        answer:
          "在“已购数据”中下载文件或创建 API 密钥。卖方人工交付的，订单中会显示交付期限。微信内无法下载时，请复制链接，或在浏览器中打开本页。",
      },
      accept: {
        question: "下载后还需要做什么？",
        answer: "请核对数据，并在“待办”中验收或拒收。逾期未处理的视为验收，款项将支付给卖方。",
      },
      wrong: {
        question: "数据有问题或未按期交付怎么办？",
        answer:
          "请在期限内拒收，并在订单中联系卖方。卖方未按期交付的，您可以终止合同并取回预留的款项。协商不成的，可在订单中提起争议。",
      },
      renew: {
        question: "如何续订、取消或退款？",
        answer:
          "请使用“已购数据”中的按钮。订阅不会自动续订：到期前14天会提醒您，到期前30天内均可续订。取消后，尚未开始月份的款项将退回。其他退款由卖方决定。",
      },
      invoice: {
        question: "如何获取发票？",
        answer: "请在“已购数据”中填写开票信息。发票由卖方开具，之后会显示在对应的已购数据旁。",
      },
      leave: {
        question: "未使用的余额可以退回吗？",
        answer:
          "可以。请先在“出金”页登记银行账户，银行确认一天后即可申请转回可用余额。已为订单预留的款项不能出金。",
      },
    },
    yourAccount: "您的账号",
    accountTopics: {
      password: {
        question: "忘记密码或手机丢失怎么办？",
        answer:
          "登录时点击“忘记密码？”，并使用您抄写的恢复码。手机丢失的，请在“设置”中移除该设备；如已被他人使用，再点击“更换系统密钥”。",
      },
      trust: {
        question: "谁能以本机构的名义签署？",
        answer:
          "持有密码或恢复码的人都可以，因此请勿告知他人。本网站由数据交易机构运营，它有可能截获这两项信息。如需避免这一风险，请向其咨询如何自行保管密钥。",
      },
    },
    otherQuestions: "如有其他问题，请联系：",
  },
);
