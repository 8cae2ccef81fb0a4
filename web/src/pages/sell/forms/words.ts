import { inBothLanguages, type Part } from "../../../language.ts";

export const words = inBothLanguages(
  {
    parts: {
      data: "Data",
      basis: "Lawful basis",
      product: "Product",
      assessment: "Compliance assessment",
      listing: "Price and delivery",
      split: "Revenue split",
    },
    registerOnly: "Register only, and decide on selling later",
    signedLater:
      "You now sign only the first registration, which becomes public. The other entries and documents stay in this browser, even after you sign out, and you can change them before you sign them.",
    cannotSave:
      "This browser cannot save the later parts of the application. You will have to enter them again.",
    holdersOnly: "Only a holder of the right to operate can take this step.",

    dataName: "Name of the data",
    dataFile: "Data file",
    origin: "Origin of the data",
    origins: {
      own: "Produced or collected by the applicant",
      agreement: "Obtained under an agreement",
      derived: "Derived from other data",
      published: "Collected automatically from public sources",
      fused: "Produced jointly, without an agreement",
    },
    lowered:
      "The product has a lower grade or less personal information than a source. An accredited assessor must confirm its de-identification before it can be certified.",
    dataGradeHint:
      "Use your organisation's data classification: 1 (least sensitive) to 4 for general data, or 5 for important data.",
    duplicate: (titles: Part): Part => ["Your organisation has already submitted this file as ", titles, "."],
    rightsHint:
      "The right to use lets you make products. The right to operate lets you license the data to others.",
    needsUse: "Claim the right to use, which a product requires, or register only.",

    derived: (products: Part): Part => ["You have already made products from this data: ", products],
    notUsable: "To make a product from this data, you need a share of its right to use, or a licence.",
    productName: "Product name",
    sourceHint: (most: number) =>
      `Select up to ${most} certified assets or products that you hold or license.`,
    licensed: "licensed",
    process: "Processing document",
    processHint: "Describes how the product is made.",
    processText: "Processing",
    processTextHint: "For the registrar and supervisors. Alternatively, choose a file below.",
    unprocessed: "The product consists of the registered data, without further processing.",
    gradeHint: "The default is the highest grade of the sources.",
    gradeTooLow: (least: number) => `A source has grade ${least}. Enter at least ${least}.`,
    revealsPurchase: (source: Part): Part => [
      "A product's sources are public, so this reveals that you bought a licence to ",
      source,
      ". The contract and its price stay private.",
    ],
    assessorHint: "Receives your request when you apply for the product, and agrees its fee with you.",

    fee: "Exchange fee",
    feeHint: "Ask the exchange for its fee; it must also sign these terms. Enter 0 for no fee.",
    royalty: (source: string) => `Royalty for ${source}`,
    royaltyHint: (rate: string) => `The licence requires at least ${rate} of the price.`,
    deductionsTooHigh: (total: string) =>
      `The fee and royalties total ${total}. Reduce them to 100% or less.`,
    payees: "Payees",
    payeesHint: "Payees share the income after fees and royalties. Each needs an account at the exchange.",
    tooManyPayees: (most: number) => `Enter at most ${most} payees.`,
    share: "Share",
    confidential: "Keep the terms confidential",
    confidentialHint:
      "Only payees, holders, their supervisors and node operators can then read them. Otherwise anyone can.",
    advanced: "Advanced terms: taxes, caps and guarantees",
    replacesTerms:
      "This split replaces all earlier terms, including any that this form does not show, such as taxes, caps and guarantees. Signed contracts keep their terms.",
    sourceNeedsSplit: (source: Part): Part => [
      source,
      " has no revenue agreement, so it cannot receive its royalty. Ask its holders to open it under My data or Products and set one up.",
    ],
    preview: "Split of one sale",
    samplePrice: "Sample price",
    confidentialPreview: "Split of one sale (confidential)",
    previewIncomplete: "The amounts appear once there is a price and the shares total 100%.",

    free: "Offer free of charge",
    price: (perUnit: string) => `Price ${perUnit}`,
    pageText: "Text of the product page",
    purposes: "Permitted purposes",
    purposesHint: "Up to 16. Leave empty to allow any purpose.",
    terms: "Terms of sale",
    termsHint: "States delivery time, permitted use and restrictions. The product page displays a text file.",
    termsText: "Terms",
    termsTextHint: "Shown on the product page. Alternatively, choose a file below.",

    viewPage: "View product page",
    operations: {
      describe: "Edit details",
      price: "Change price",
      suspend: "Suspend",
      resume: "Resume",
      delist: "Withdraw",
    },
    effects: {
      describe: "The product page changes once the seller and the exchange have signed.",
      price: "The seller and the exchange both sign. Existing orders keep their price.",
      suspend: "No orders can be placed or accepted until the listing is resumed.",
      resume: "Buyers can order again once the seller and the exchange have signed.",
      delist:
        "Withdrawal ends this listing permanently. Signed contracts continue, and the product can be listed again.",
    },
  },
  {
    parts: {
      data: "数据",
      basis: "合法性基础",
      product: "数据产品",
      assessment: "合规评估",
      listing: "价格与交付",
      split: "收益分配",
    },
    registerOnly: "仅办理登记，暂不出售",
    signedLater:
      "本次仅签署当前的登记申请，申请信息将公开。其余内容和文件保存在本浏览器中，退出登录后仍保留，签署前均可修改。",
    cannotSave: "本浏览器无法保存申请的后续内容，届时须重新填写。",
    holdersOnly: "此步骤须由数据经营权的权利人办理。",

    dataName: "数据名称",
    dataFile: "数据文件",
    origin: "数据取得方式",
    origins: {
      own: "自行生成或采集",
      agreement: "协议取得",
      derived: "加工衍生",
      published: "自动化收集公开数据",
      fused: "多方共同生成，未订立协议",
    },
    lowered:
      "产品的安全级别或个人信息程度低于数据来源，须经具备资质的评估机构完成去标识化评估后方可核发凭证。",
    dataGradeHint:
      "请按本机构的数据分类分级结果填写：一般数据为 1 至 4 级（1 级敏感程度最低），重要数据为 5 级。",
    duplicate: (titles) => ["本机构已就该文件申请过登记：", titles],
    rightsHint: "享有使用权可用该数据创建产品，享有经营权可对外许可。",
    needsUse: "创建产品须享有数据使用权。请勾选使用权，或选择仅办理登记。",

    derived: (products) => ["本机构已使用该数据创建产品：", products],
    notUsable: "使用该数据创建产品，须享有其数据使用权份额或取得许可。",
    productName: "产品名称",
    sourceHint: (most) => `请选择本机构持有或已获许可、且已取得登记凭证的数据或产品，最多 ${most} 项。`,
    licensed: "已获许可",
    process: "加工说明文件",
    processHint: "说明产品的加工过程。",
    processText: "加工说明",
    processTextHint: "供登记机构和监管方查看。也可改为在下方选择文件。",
    unprocessed: "本产品即所登记的数据，未作进一步加工。",
    gradeHint: "默认为各数据来源的最高级别。",
    gradeTooLow: (least) => `数据来源中最高为 ${least} 级，请勿低于该级别。`,
    revealsPurchase: (source) => [
      "数据来源是公开的，这将公开您购买过",
      source,
      "的许可。合同及价格仍不公开。",
    ],
    assessorHint: "申请登记产品时自动向其发送评估申请，费用由双方商定。",

    fee: "交易服务费率",
    feeHint: "请向交易机构确认费率，条款须经其签署。不收费请填 0。",
    royalty: (source) => `许可使用费：${source}`,
    royaltyHint: (rate) => `许可要求不低于价格的 ${rate}。`,
    deductionsTooHigh: (total) => `交易服务费与许可使用费合计 ${total}，请调整至 100% 以内。`,
    payees: "收款方",
    payeesHint: "收款方分配扣除各项费用后的收入，均须在该交易机构开有账户。",
    tooManyPayees: (most) => `请将收款方减至 ${most} 个以内。`,
    share: "份额",
    confidential: "对分配条款保密",
    confidentialHint: "保密后，仅收款方、权利人及其监管方和节点运维方可查看；否则对所有人公开。",
    advanced: "高级条款：税费、上限和保底",
    replacesTerms:
      "新的分配将取代原有全部条款，包括本表单未显示的税费、上限和保底等。已签合同仍按原条款执行。",
    sourceNeedsSplit: (source) => [
      source,
      "尚无收益分配协议，无法收取许可使用费。请联系其权利人先在数据或产品列表中设置。",
    ],
    preview: "单笔收益试算",
    samplePrice: "试算价格",
    confidentialPreview: "单笔收益试算（条款保密）",
    previewIncomplete: "填写价格且比例合计为 100% 后，显示各方金额。",

    free: "免费提供",
    price: (perUnit) => `单价 ${perUnit}`,
    pageText: "产品介绍",
    purposes: "允许用途",
    purposesHint: "最多 16 项，不选则不限用途。",
    terms: "销售条款文件",
    termsHint: "写明交付时间、使用范围和限制。文本文件将直接显示在产品页面上。",
    termsText: "条款",
    termsTextHint: "显示在产品页面上。也可改为在下方选择文件。",

    viewPage: "查看产品页面",
    operations: {
      describe: "编辑详情",
      price: "调整价格",
      suspend: "暂停",
      resume: "恢复",
      delist: "摘牌",
    },
    effects: {
      describe: "卖方和数据交易机构均签署后，产品页面即更新。",
      price: "须由卖方和数据交易机构共同签署。已有订单的价格不变。",
      suspend: "暂停期间不能下单或接受订单。",
      resume: "卖方和数据交易机构均签署后，买方可再次下单。",
      delist: "摘牌后不可恢复。已签合同继续履行，产品可重新挂牌。",
    },
  },
);
