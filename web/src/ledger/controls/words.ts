import { inBothLanguages } from "../../language.ts";

export const words = inBothLanguages(
  {
    currentPolicy: "Approval policy",
    pendingPolicy: (from: string) => `Pending policy, from ${from}`,
    applies: "Applies",
    requires: "Requires",
    always: "Always",
    fromAmount: (amount: string) => `From ${amount}`,
    fromGrade: (grade: number) => `From grade ${grade}`,
    registeredAccount: "A registered bank account",
    noRules: "No additional approvals are required.",
    onBehalf: "On behalf of",
    ownOrganisation: "Your own organisation",
    left: (amount: string) => `${amount} left`,
  },
  {
    currentPolicy: "审批策略",
    pendingPolicy: (from: string) => `待生效策略（自 ${from} 起）`,
    applies: "适用条件",
    requires: "要求",
    always: "全部",
    fromAmount: (amount: string) => `${amount} 及以上`,
    fromGrade: (grade: number) => `${grade} 级及以上`,
    registeredAccount: "已登记的银行账户",
    noRules: "无需额外审批。",
    onBehalf: "以谁的名义",
    ownOrganisation: "本机构",
    left: (amount: string) => `剩余 ${amount}`,
  },
);
