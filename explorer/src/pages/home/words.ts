import type { ComponentChildren } from "preact";
import { inBothLanguages } from "../../language.ts";

export const words = inBothLanguages(
  {
    title: "Who holds which data",
    question: "Who holds this data, and since when?",
    field: "Certificate number, title or organisation",
    search: "Look it up",
    keptBy: (names: ComponentChildren) => [
      "This ledger is kept by ",
      names,
      ", whose nodes sign every page of it.",
    ],
    others: (count: number) => (count === 1 ? "one other" : `${count} others`),
    orFile: "Or take a file that you were given.",
    chooseFile: "Choose a file",
    orDrop:
      ", or drop it on this page. Its digest is computed in your browser and looked up; the file itself stays with you.",
    reading: (name: string, percent: number) => `Reading “${name}”: ${percent} %`,
    stop: "Stop",
    unreadable: (name: string) =>
      `“${name}” could not be read. Copy it to this computer and choose it again.`,

    overview: "Overview",
    tasks: "What waits for you",
    nodes: "nodes",
    allWell: (nodes: ComponentChildren) => ["There is nothing to do about the ", nodes, "."],
    toDo: (symptom: string, action: string) => `${symptom}. ${action}.`,
    why: (findings: number) => (findings === 1 ? "Why" : `Why, and ${findings - 1} more`),
    eachLine: "Buyers, products and each line",
    cases: (orders: number) =>
      orders === 0
        ? "Open any case"
        : `Open any case, and see the ${orders === 1 ? "order that stands" : `${orders} orders that stand`}`,
    audit: "Since the last audit",
    found: (findings: number, block: string, on: string) =>
      `The last audit, up to block ${block} of ${on}, had ${findings === 0 ? "no findings" : findings === 1 ? "one finding" : `${findings} findings`}.`,
    earlier: (findings: number) =>
      findings === 1 ? "Earlier ones had one." : `Earlier ones had ${findings}.`,
    since: (blocks: string) => `Blocks since then: ${blocks}.`,
    runAudit: "An audit executes the ledger again on your own computer, and believes no node:",
    chooseAudit: "Choose its result",
    orDropAudit: ", or drop it on this page. It stays in this browser.",
    notAudit: "This is no result of an audit. It is the file that the command writes with --json.",
    findings: "Findings",
    legacyViolations: "Guarantee violations that older rules permitted",
    guaranteesUnchecked: "This audit did not check the economic guarantees. Run a new audit from genesis.",
    patterns: "Patterns that break no rule",
    finding: "Rule",
    what: "What it is about",
    block: "Block",
  },
  {
    title: "数据由谁持有",
    question: "这些数据由谁持有，从何时起？",
    field: "登记凭证编号、数据名称或机构名称",
    search: "查询",
    keptBy: (names) => ["本账本由", names, "共同维护，其节点对每一页签名。"],
    others: (count) => `另外 ${count} 家`,
    orFile: "也可以查询您收到的文件。",
    chooseFile: "选择文件",
    orDrop: "，或将文件拖到本页。摘要在您的浏览器中计算并用于查询，文件本身不会上传。",
    reading: (name, percent) => `正在读取“${name}”：${percent}%`,
    stop: "停止",
    unreadable: (name) => `无法读取“${name}”。请将其复制到本机后重新选择。`,

    overview: "概览",
    tasks: "待您办理",
    nodes: "节点",
    allWell: (nodes) => [nodes, "无需处理。"],
    toDo: (symptom, action) => `${symptom}。${action}。`,
    why: (findings) => (findings === 1 ? "原因" : `原因及其他 ${findings - 1} 项`),
    eachLine: "购买方、产品及明细",
    cases: (orders) => (orders === 0 ? "打开案件" : `打开案件，查看 ${orders} 项有效的监管命令`),
    audit: "上次审计以来",
    found: (findings, block, on) =>
      `上次审计截至${on}的区块 ${block}，${findings === 0 ? "未发现问题" : `发现 ${findings} 个问题`}。`,
    earlier: (findings) => `此前的审计发现 ${findings} 个问题。`,
    since: (blocks) => `此后新增区块：${blocks}。`,
    runAudit: "审计在您自己的电脑上重新执行账本，不依赖任何节点：",
    chooseAudit: "选择审计结果",
    orDropAudit: "，或将其拖到本页。结果仅保存在本浏览器中。",
    notAudit: "这不是审计结果。请使用该命令以 --json 写出的文件。",
    findings: "发现的问题",
    legacyViolations: "旧版规则所允许的违反经济保障的情形",
    guaranteesUnchecked: "本次审计未检查经济保障，请从创世配置起重新审计。",
    patterns: "不违反规则的异常模式",
    finding: "规则",
    what: "内容",
    block: "区块",
  },
);
