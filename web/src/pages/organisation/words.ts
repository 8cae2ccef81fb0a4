import { inBothLanguages, type Part } from "../../language.ts";
import { words as ledgerWords, wordFor } from "../../ledger/words.ts";

export const roleNames = (kinds: readonly string[]) =>
  kinds
    .map((kind) => wordFor(ledgerWords().organisations, kind).replace(/^./, (first) => first.toUpperCase()))
    .join(" · ");

export const words = inBothLanguages(
  {
    allOrganisations: "All organisations",
    directory: "Directory",
    noOrganisations: "No matching organisations",
    membersSummary:
      "Organisations admitted by your exchange, and founding members, who can trade at any exchange.",
    admit: "Admit a member",
    suspend: "Suspend",
    reinstate: "Reinstate",

    notFound: "Organisation not found",
    search: "Search the ledger",
    suspended: (on: string) => `Suspended since ${on}. This organisation cannot trade.`,
    suspendedAt: (exchange: Part, on: string): Part => [
      "Suspended at ",
      exchange,
      ` since ${on}. This organisation cannot trade there.`,
    ],
    exited: (on: string) => `This organisation left the ledger on ${on}.`,
    controlsCovered:
      "The proofs cover the profile, the appointment, the policy and the 20 most recently changed mandates. Keys, approvals and missing items are unverified.",
    credentials: "Credentials, standards and appointments",
    noCredentials: "No attestations concern this organisation",
    accredit: "Accredit as assessor",
    proofCovers:
      "The proofs cover the current profile and status, and the shares on the Titles tab. Dates and other lists are unverified.",
    profile: "Profile",
    code: "Credit code",
    role: "Role",
    memberSince: "Member since",
    admittedBy: "Admitted by",
    consortium: "The consortium",
    suspendedBy: "Suspended by",
    parent: "Parent",

    sections: "Sections of the profile",
    tabs: {
      products: "Overview",
      titles: "Titles",
      credentials: "Credentials",
      contracts: "Contracts",
      agreements: "Agreements",
      approvals: "Approvals",
      proposals: "Proposals",
    },
    notListed: "Not on sale",
    noTitles: "No titles",
    contractsPrivate: "Contracts are visible only to their parties and supervisors.",
    noAgreements: "No public revenue agreements",
    agreement: "Agreement",
    from: "From",
    until: "Until",
    noProposals: "No consortium proposals",
    proposal: "Proposal",
    proposed: "Proposed",
  },
  {
    allOrganisations: "全部机构",
    directory: "机构名录",
    noOrganisations: "没有符合条件的机构",
    membersSummary: "由本机构准入的成员，以及可在各交易机构交易的创始成员。",
    admit: "准入成员",
    suspend: "暂停",
    reinstate: "恢复资格",

    notFound: "未找到该机构",
    search: "在账本中搜索",
    suspended: (on) => `该机构自${on}起暂停资格，不能交易。`,
    suspendedAt: (exchange, on) => [`该机构自${on}起被`, exchange, "暂停资格，不能在该交易机构交易。"],
    exited: (on) => `该机构已于${on}退出。`,
    controlsCovered:
      "证明涵盖机构资料、任命、审批策略和最近变动的 20 项授权委托。密钥、审批记录以及是否存在遗漏未经验证。",
    credentials: "资质、标准与任命",
    noCredentials: "该机构暂无鉴证",
    accredit: "授予评估资质",
    proofCovers: "证明涵盖当前的机构资料、状态，以及“产权登记”页签中的份额。日期和其他列表未经验证。",
    profile: "机构资料",
    code: "信用代码",
    role: "机构类型",
    memberSince: "加入日期",
    admittedBy: "准入机构",
    consortium: "联盟",
    suspendedBy: "暂停决定方",
    parent: "上级机构",

    sections: "机构信息分类",
    tabs: {
      products: "概览",
      titles: "产权登记",
      credentials: "资质",
      contracts: "合同",
      agreements: "协议",
      approvals: "审批与授权",
      proposals: "提案",
    },
    notListed: "未在售",
    noTitles: "暂无产权登记",
    contractsPrivate: "合同仅向当事方及其监管机构开放。",
    noAgreements: "暂无公开的收益分配协议",
    agreement: "协议",
    from: "起始",
    until: "终止",
    noProposals: "暂无联盟提案",
    proposal: "提案",
    proposed: "提出日期",
  },
);
