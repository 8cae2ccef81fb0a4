import type { ComponentChildren } from "preact";
import { inBothLanguages } from "../../language.ts";
import { day } from "../../time.ts";

type Part = ComponentChildren;

export const words = inBothLanguages(
  {
    title: "Sell",
    question: "What do you want to sell, and who gets what of it?",
    youGet: (product: Part, own: string, price: string): Part => [
      `You get ${own} of each sale of `,
      product,
      ` for ${price}.`,
    ],
    nothing: "You hold no right to operate a data product, so there is nothing that you could sell.",
    nothingHow:
      "A title to data becomes a product with the command “circula submit product”, and a registrar certifies it. Its holders can sell it.",

    product: "Product",
    price: (currency: string) => `Price of a unit, in ${currency}`,
    exchange: "Exchange",
    confidential: "These terms are confidential. Buyers cannot see them.",
    agreed: "An agreement on its income is in force, and shares each sale as the table shows.",
    notAgreed:
      "No agreement on its income is in force. Say here how each sale is shared: all who are named sign it together with the offer.",
    fee: "Fee of the exchange, in % of the price",
    rest: "Who shares the rest",
    party: "Name of an organisation",
    noSuchParty: "No organisation has this in its name.",
    percent: (place: number) => `Share ${place}, in %`,
    remove: "remove",
    addParty: "Add an organisation",
    purposes: "Purposes that you allow; leave it empty to allow any",
    offer: "Terms of the offer:",
    chooseOffer: "choose a file",
    offerHow:
      "The file stays on your computer. Its digest goes to the ledger, so that nobody can change it later.",
    prepare: "Prepare the offer",
    change: "Change the offer",
    seeOffer: "See the offer as buyers do",

    ofASale: (amount: string, currency: string) => `Who gets what of ${amount} ${currency}`,
    incomplete: "The table is here as soon as all shares are known.",
    who: "Who",
    why: "Why",
    together: "Together",

    mistakes: {
      ended: (ms: number) =>
        `Its certificate ended on ${day(ms)}. A registrar can renew it; until then nobody can buy it.`,
      notCertified: "It has no certificate in force. A registrar issues one; until then nobody can buy it.",
      emptyPrice: "Say what a unit costs.",
      noPrice:
        "A price is above 0. What costs nothing is offered with the command “circula draft listing list”.",
      price: (text: string) => `“${text}” is no amount. Type it as 10000 or 10,000.00.`,
      noExchange: "No exchange on this ledger has a settlement bank for yuan yet.",
      noPercent: (text: string) => `“${text}” is no share. Type a number from 0 to 100, such as 2.5.`,
      noParty: "Type a part of the name, and choose the organisation below it.",
      twice: "An organisation stands here twice. Put its shares together.",
      tooLittle: (sum: string, missing: string) => `The shares come to ${sum}: ${missing} are missing.`,
      tooMuch: (sum: string, over: string) => `The shares come to ${sum}: ${over} too much.`,
      manyPurposes: "At most 16 purposes can be named.",
      purpose: (text: string) =>
        `“${text}” cannot be a purpose: write it with small letters, digits, full stops and hyphens, at most 32 in all, and a blank between two purposes.`,
      noOffer: "Choose the file with the terms that buyers accept.",
      largeOffer: "This file has more than 64 MB. Choose a smaller one.",
    },
  },
  {
    title: "出售",
    question: "您要出售什么？收入如何分配？",
    youGet: (product, own, price) => [product, `每次以 ${price} 售出，您可得 ${own}。`],
    nothing: "您未持有任何数据产品和服务的数据经营权，因此没有可出售的内容。",
    nothingHow:
      "用命令 circula submit product 可将已登记的数据制成数据产品和服务，经登记机构登记后，权利人即可出售。",

    product: "数据产品和服务",
    price: (currency) => `单价（${currency}）`,
    exchange: "数据交易机构",
    confidential: "本协议条款保密，购买方无法查看。",
    agreed: "该产品已有生效的收益分配协议，每次出售按表中所列分配。",
    notAgreed: "该产品尚无生效的收益分配协议。请在此填写每次出售的分配方式，所列各方将与挂牌一并签署。",
    fee: "数据交易机构服务费（占价格的百分比）",
    rest: "其余部分的分配",
    party: "机构名称",
    noSuchParty: "没有名称包含此内容的机构。",
    percent: (place) => `第 ${place} 方的比例（%）`,
    remove: "移除",
    addParty: "添加机构",
    purposes: "允许的用途；留空则不限用途",
    offer: "要约文本：",
    chooseOffer: "选择文件",
    offerHow: "文件保留在您的电脑上，仅其摘要写入账本，此后任何人都无法更改。",
    prepare: "准备挂牌",
    change: "修改挂牌内容",
    seeOffer: "查看买方看到的挂牌信息",

    ofASale: (amount, currency) => `${amount} ${currency} 的分配`,
    incomplete: "各方比例齐全后，此处将显示分配结果。",
    who: "收款方",
    why: "项目",
    together: "合计",

    mistakes: {
      ended: (ms) => `其登记凭证已于${day(ms)}到期。登记机构可办理续期，此前无法出售。`,
      notCertified: "该产品没有有效的登记凭证。须经登记机构登记后方可出售。",
      emptyPrice: "请填写单价。",
      noPrice: "价格须大于 0。免费提供的产品请使用命令 circula draft listing list 挂牌。",
      price: (text) => `“${text}”不是金额。请按 10000 或 10,000.00 的格式填写。`,
      noExchange: "本账本上尚无数据交易机构设有人民币结算银行。",
      noPercent: (text) => `“${text}”不是比例。请填写 0 到 100 之间的数字，例如 2.5。`,
      noParty: "请输入名称的一部分，再从下方选择机构。",
      twice: "同一机构出现了两次，请合并其比例。",
      tooLittle: (sum, missing) => `各方比例合计 ${sum}，还差 ${missing}。`,
      tooMuch: (sum, over) => `各方比例合计 ${sum}，超出 ${over}。`,
      manyPurposes: "最多可填写 16 种用途。",
      purpose: (text) =>
        `“${text}”不能作为用途：请使用小写字母、数字、句点和连字符，最多 32 个字符，各用途之间以空格分隔。`,
      noOffer: "请选择载有要约条款的文件。",
      largeOffer: "该文件超过 64 MB，请选择较小的文件。",
    },
  },
);
