import { inBothLanguages, type Part } from "../../language.ts";

export const words = inBothLanguages(
  {
    recipient: "Recipient",
    received: "Received",
    duty: "Duty",
    cause: "Reason",
    recipients: "Recipients and erasures",
    noRecipients: "No recipients that you can see",
    recipientsNote:
      "Reported by the node, unverified. An erasure is the recipient's own declaration; select its date to open the proof.",
    noDuty: "No erasure required",
    unfulfilled: "Closed unfulfilled",
    statuses: { open: "Open", overdue: "Overdue", done: "Completed", late: "Completed late" },
    exited: "Has left the consortium",
    blocked: "Currently blocked",
    payment: (amount: Part, from: Part, to: Part): Part => [amount, " from ", from, " to ", to],
    missing: {
      E_NO_BASIS: "No lawful basis in force covers this use",
      E_GRADE_LOWERED: "A de-identification assessment is missing",
      E_ASSESS_MISSING: "An assessment is missing",
      E_EXPORT: "An export filing is missing",
    },
    required: "Required first",
    waitingFor: (names: Part): Part => ["Waiting for ", names],
    exported: (persons: string, sensitive: string) =>
      `Persons declared this year: ${persons}, and ${sensitive} with sensitive data`,
    thresholds: (contract: string, assessment: string, sensitive: string) =>
      `A standard contract or certification is required from ${contract} persons a year, or for any sensitive data. A security assessment is required from ${assessment} persons or ${sensitive} with sensitive data, and for important data or critical infrastructure.`,
  },
  {
    recipient: "接收方",
    received: "接收日期",
    duty: "义务",
    cause: "理由",
    recipients: "接收方与删除情况",
    noRecipients: "暂无您可查看的接收方",
    recipientsNote: "由节点报告，未经验证。删除情况由接收方自行声明，点击完成日期可查看其证明。",
    noDuty: "暂无删除义务",
    unfulfilled: "未履行即终止",
    statuses: { open: "待履行", overdue: "已逾期", done: "已履行", late: "逾期后履行" },
    exited: "已退出联盟",
    blocked: "暂时无法履行",
    payment: (amount, from, to) => [from, " 向 ", to, " 支付 ", amount],
    missing: {
      E_NO_BASIS: "缺少涵盖该用途的有效合法性基础",
      E_GRADE_LOWERED: "缺少去标识化评估",
      E_ASSESS_MISSING: "缺少必要的评估",
      E_EXPORT: "缺少数据出境备案",
    },
    required: "须先办理",
    waitingFor: (names) => ["等待", names, "办理"],
    exported: (persons, sensitive) => `本年度已申报 ${persons} 人，另有敏感个人信息 ${sensitive} 人`,
    thresholds: (contract, assessment, sensitive) =>
      `年度累计达到 ${contract} 人或涉及敏感个人信息的，须订立标准合同或通过认证。达到 ${assessment} 人、敏感个人信息达到 ${sensitive} 人，或涉及重要数据、关键信息基础设施的，须通过安全评估。`,
  },
);

/** Undefined unless the outcome code is that of a gate. */
export const missingText = (code: string) => new Map(Object.entries(words().missing)).get(code);
