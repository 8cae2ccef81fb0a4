// The ledger's own terms, in the official words of each language, for all pages.

import { choiceLabel } from "circula";
import { basicTerms } from "circula/internal";
import { inBothLanguages, language } from "../language.ts";

const { en, zh } = basicTerms;

export const words = inBothLanguages(
  {
    receipt: "Download receipt",
    kinds: { ...en.subjects, record: "record" },
    payoutOrder: "Payout request",
    listingTerms: "Listing terms",
    payPerCall: "Pay per call",
    minorUnits: (amount: string) => `${amount} minor units`,
    nameOf: (column: string) => `${column} name`,
    yes: "yes",
    no: "no",
    rights: { holding: en.rights.H, use: en.rights.U, operation: en.rights.O },
    states: {
      applied: "applied",
      notice: "public notice",
      certified: "certified",
      suspended: "suspended",
      suspended_at_exchange: "suspended at its exchange",
      cancelled: "deregistered",
      refused: "refused",
      revoked: "revoked",
      active: "active",
      exited: "exited",
      lapsed: "lapsed",
      listed: "listed",
      upcoming: "not started",
      over_cap: "above the price cap",
      ordered: "requested",
      counted: "approved",
    },
    organisations: {
      exchange: "data exchange",
      registrar: "registrar",
      bank: "bank",
      regulator: "regulator",
      arbitrator: "arbitrator",
      auditor: "auditor",
      provider: "data provider",
      buyer: "buyer",
      merchant: "data merchant",
      assessor: "assessor",
      broker: "broker",
      department: "public body",
      tax_authority: "tax authority",
      node_operator: "node operator",
    },
  },
  {
    receipt: "下载回执",
    kinds: { ...zh.subjects, record: "记录" },
    payoutOrder: "出金申请",
    listingTerms: "挂牌条款",
    payPerCall: "按量计费",
    minorUnits: (amount) => `${amount}（最小货币单位）`,
    nameOf: (column) => `${column}名称`,
    yes: "是",
    no: "否",
    rights: { holding: zh.rights.H, use: zh.rights.U, operation: zh.rights.O },
    states: {
      applied: zh.terms.applied,
      notice: zh.terms.notice,
      certified: "有效",
      suspended: zh.terms.suspended,
      suspended_at_exchange: "在所属交易机构暂停",
      cancelled: "已注销",
      refused: "不予登记",
      revoked: zh.terms.revoked,
      active: zh.terms.active,
      exited: zh.terms.exited,
      lapsed: "已失效",
      listed: zh.terms.listed,
      upcoming: "未开始",
      over_cap: "超出上限收费标准",
      ordered: "已申请",
      counted: zh.terms.counted,
    },
    organisations: {
      exchange: zh.terms.exchange,
      registrar: zh.terms.registrar,
      bank: zh.terms.bank,
      regulator: zh.terms.regulator,
      arbitrator: zh.terms.arbitrator,
      auditor: zh.terms.auditor,
      provider: zh.terms.provider,
      buyer: zh.terms.buyer,
      merchant: zh.terms.merchant,
      assessor: zh.terms.assessor,
      broker: zh.terms.broker,
      department: zh.terms.department,
      tax_authority: zh.terms.tax_authority,
      node_operator: zh.terms.node_operator,
    },
  },
);

/** The word for what the API calls `name`; a newer one as it is. */
export function wordFor(list: Readonly<Record<string, string>>, name: string | undefined): string {
  if (!name) return "—";
  return Object.hasOwn(list, name) ? (list[name] as string) : name.replaceAll("_", " ");
}

/** The label of a standard purpose or category. */
export function codeLabel(list: "purposes" | "categories", code: string): string | undefined {
  const labels: Readonly<Record<string, string>> = basicTerms[language()][list];
  return Object.hasOwn(labels, code) ? labels[code] : undefined;
}

export const choiceWord = (value: string | undefined) => (value ? choiceLabel(language(), value) : "—");

/** The same label, for use outside a sentence. */
export const choiceTitle = (value: string | undefined) =>
  choiceWord(value).replace(/^(api|tee|mpc)$|^./, (start) => start.toUpperCase());
