import { currencyName } from "../amount.ts";
import { inBothLanguages } from "../language.ts";

export const words = inBothLanguages(
  {
    covers:
      "The proofs cover every posted amount, and show that no line is missing so far. Names, posting dates within the period and payout details are unverified.",
    homeCovers:
      "The proof covers the income amounts. Posting dates, the balance and the to-do list are unverified.",
    unverified: {
      names: "Names unverified",
      dates: "Posting dates unverified",
      lines: "Names and posting dates unverified",
      accounts: "List, names and payout details unverified",
    },
    sharesChanged: "Shares were changed or ended without the payee's signature (unverified)",
    changedFrom: (day: string) => `New agreement from ${day}`,
    hidden: "Amounts are hidden",
    invalidProof: "The node's proof could not be verified. Try another node.",
    never: (currency: string) => `No income in ${currency} yet`,
    neverHint: "Income appears here when a sale is settled.",
    sellHint:
      "List a product at an exchange. A sale appears here once the buyer has accepted it, and it is settled with your invoice.",
    sell: "Register data",
    empty: (period: string) => `No income in ${period}`,

    previous: "Previous period",
    next: "Next period",
    quarter: "Quarter",
    inProgress: "In progress",
    toDate: (period: string) => `${period} to date`,

    totalIncome: "Total income",
    negative: "Deductions exceed sales in this period",
    negativeHint:
      "Total income is net of refunds to buyers, and of guarantee payments that raise another payee's income to an agreed minimum. Both can relate to earlier periods.",
    placeHints: {
      account: "Credited to the balance",
      reported: "Paid outside the exchanges",
      suspense: "Withheld at the exchange",
    },
    sales: "Number of sales",
    buyerCount: (count: string) => `${count} ${count === "1" ? "buyer" : "buyers"}`,
    tabs: { overview: "Overview", months: "Months", buyers: "Buyers", lines: "Lines", accounts: "Accounts" },
    daily: "Daily income",
    monthly: "Monthly income",
    peak: (bar: string) => `Bar chart of income. The highest bar is ${bar}.`,
    by: { cause: "By type", month: "By month", product: "By product", buyer: "By buyer" },
    facets: { product: "Product", buyer: "Buyer", place: "Payment", cause: "Type" },
    causes: { sales: "Sales", refunds: "Refunds", guarantees: "Guarantees" },
    noProduct: "No product",
    clear: "Clear filters",

    accountsHint: "Income from reported deals does not pass through an exchange account.",
    noAccounts: "No accounts to show for this period",
    unregistered: "Not registered",

    filesHint: "In the CSV file, “Balance” is your cumulative income, not your available balance.",
    statementsHint:
      "Each statement is one printable HTML file that contains its proof. The totals in this list are reported by the node, unverified.",
    phoneHint: "Select a month to download it.",
    allStatements: "View all months",
    earlier: "Earlier months",
    latest: "Latest months",
    files: "Download",
    statement: "Statement",
    download: "Download statement",
  },
  {
    covers:
      "证明涵盖全部已入账金额，并确认迄今的明细没有遗漏。名称、期间内的具体入账日期和出金详情由节点报告，未经验证。",
    homeCovers: "证明涵盖收入金额。入账日期、余额和待办由节点报告，未经验证。",
    unverified: {
      names: "名称未经验证",
      dates: "入账日期未经验证",
      lines: "名称和入账日期未经验证",
      accounts: "列表、名称和出金详情未经验证",
    },
    sharesChanged: "份额已在未经收款方签名的情况下变更或终止（未经验证）",
    changedFrom: (day) => `新协议自 ${day} 起生效`,
    hidden: "金额已隐藏",
    invalidProof: "节点提供的证明未通过验证，请改用其他节点。",
    never: (currency) => `暂无${currencyName(currency)}收入`,
    neverHint: "交易结算后，收入将在此显示。",
    sellHint: "请在数据交易机构挂牌产品。买方验收、您上传发票并结算后，收入即显示在此。",
    sell: "登记数据",
    empty: (period) => `${period}无收入`,

    previous: "上一期",
    next: "下一期",
    quarter: "季度",
    inProgress: "本月未结束",
    toDate: (period) => `${period}至今`,

    totalIncome: "收入合计",
    negative: "本期扣减金额超过销售收入",
    negativeHint:
      "收入合计已扣除向买方的退款，以及为其他收款方补足约定最低收入的保底支出，二者均可能源于以前期间。",
    placeHints: { account: "已计入账户余额", reported: "在场外付款", suspense: "暂存于交易机构" },
    sales: "交易笔数",
    buyerCount: (count) => `${count} 家买方`,
    tabs: { overview: "概览", months: "月份", buyers: "买方", lines: "明细", accounts: "账户" },
    daily: "每日收入",
    monthly: "月度收入",
    peak: (bar) => `收入柱状图，最高为${bar}。`,
    by: { cause: "收入构成", month: "各月收入", product: "各产品收入", buyer: "各买方收入" },
    facets: { product: "产品", buyer: "买方", place: "付款方式", cause: "类型" },
    causes: { sales: "销售", refunds: "退款", guarantees: "保底" },
    noProduct: "无对应产品",
    clear: "清除筛选",

    accountsHint: "申报交易的收入不经过交易机构账户。",
    noAccounts: "本期没有可显示的账户",
    unregistered: "未登记",

    filesHint:
      "对账单文件的标题为“收益结算单”。为便于导入财务软件，CSV 固定使用英文表头；其中 Balance 为累计收入，并非可用余额。",
    statementsHint: "每份对账单是一个内含证明、可打印的 HTML 文件。列表中的合计由节点报告，未经验证。",
    phoneHint: "选择月份即可下载。",
    allStatements: "查看各月收入",
    earlier: "更早月份",
    latest: "最近月份",
    files: "下载",
    statement: "对账单",
    download: "下载对账单",
  },
);
