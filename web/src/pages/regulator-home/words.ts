import { inBothLanguages } from "../../language.ts";

export const words = inBothLanguages(
  {
    title: "Supervision",
    overdue: "Overdue duties",
    lateCases: (n: number) => `${n} past the deadline`,

    extract: "Ownership extract",
    extractSummary: "A printable document that proves a title's holders at the end of a day.",
    search: "Name or certificate number",
    applicant: "Applicant: ",
    noMatch: "No title matches. Check the spelling, or use fewer words.",
    moreMatches: (shown: number) => `Showing the best ${shown} matches. Add a word to narrow the search.`,

    audit: "Latest audit",
    noAudit:
      "No report is loaded. Audits run independently of the nodes: ask your auditor or node operator for the JSON report (up to 1 MB). It stays in this browser.",
    loadReport: "Load audit report",
    tooLarge: "This file exceeds 50 MB. Choose a smaller report.",
    notAudit: "This file is not an audit report. Choose the audit's JSON output.",
    otherChain: "This report is for another chain. Choose a report for this one.",
    findingCount: (n: number): string => (n === 1 ? "1 finding" : `${n || "No"} findings`),
    earlier: "Earlier audits",
    audited: "Audited up to",
    upTo: (block: string, on: string) => `Block ${block}, ${on}`,
    since: "Blocks since",
    guaranteesUnchecked: "This audit did not check the economic guarantees. Run a new audit from genesis.",
    findings: "Audit findings",
    legacyViolations: "Guarantee violations that older rules permitted",
    patterns: "Unusual patterns that break no rule",
    rule: "Rule",
  },
  {
    title: "监管",
    overdue: "逾期义务",
    lateCases: (n) => `其中 ${n} 件已逾期`,

    extract: "权属摘录",
    extractSummary: "可打印的文件，内含证明，载明某日日终的权利人。",
    search: "名称或凭证编号",
    applicant: "申请人：",
    noMatch: "未找到匹配的产权登记。请核对输入，或减少关键词。",
    moreMatches: (shown) => `仅显示最匹配的 ${shown} 项，请增加关键词以缩小范围。`,

    audit: "最近一次审计",
    noAudit:
      "尚未导入报告。审计独立于节点进行，请向审计机构或节点运维方索取 JSON 格式的报告（不超过 50 MB）。报告仅保存在本浏览器中。",
    loadReport: "导入审计报告",
    tooLarge: "文件超过 1 MB，请选择较小的报告。",
    notAudit: "此文件不是审计报告，请选择审计输出的 JSON 文件。",
    otherChain: "此报告属于另一条链，请选择本链的报告。",
    findingCount: (n) => (n === 0 ? "未发现问题" : `发现 ${n} 个问题`),
    earlier: "此前的审计",
    audited: "审计截至",
    upTo: (block, on) => `区块 ${block}，${on}`,
    since: "此后新增区块",
    guaranteesUnchecked: "本次审计未检查经济保障，请从创世配置起重新审计。",
    findings: "审计发现的问题",
    legacyViolations: "旧版规则所允许的违反经济保障的情形",
    patterns: "不违反规则的异常模式",
    rule: "规则",
  },
);
