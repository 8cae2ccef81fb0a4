import { inBothLanguages } from "../language.ts";

export const words = inBothLanguages(
  {
    about:
      "Sellers use these details on your invoices. Only you, your sellers and the exchange can read them.",
    fields: {
      name: "Name on the invoice",
      taxpayer_number: "Taxpayer number",
      address: "Registered address",
      phone: "Telephone",
      bank: "Bank name",
      account: "Bank account number",
    },
    kind: "Invoice type",
    kinds: { ordinary: "Ordinary VAT invoice", special: "Special VAT invoice" },
    required: "Fill in this field.",
    badNumber: "Enter the 15 to 20 digits and capital letters of the taxpayer number.",
    saved: "Invoice details saved",
    noPortal: "This ledger has no portal, so give your invoice details to each seller.",
    unavailable: "The buyer's invoice details are unavailable. Ask the buyer, or use its registered name.",
  },
  {
    about: "卖方按此信息为您开具发票。仅您、您的卖方和数据交易机构可以查看。",
    fields: {
      name: "发票抬头",
      taxpayer_number: "纳税人识别号",
      address: "注册地址",
      phone: "注册电话",
      bank: "开户行",
      account: "银行账号",
    },
    kind: "发票类型",
    kinds: { ordinary: "增值税普通发票", special: "增值税专用发票" },
    required: "请填写此项。",
    badNumber: "请输入由 15 至 20 位数字和大写字母组成的纳税人识别号。",
    saved: "开票信息已保存",
    noPortal: "本账本没有门户，请将开票信息直接告知卖方。",
    unavailable: "暂时无法读取买方的开票信息。请向买方索取，或按其登记名称开具。",
  },
);
