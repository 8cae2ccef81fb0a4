import { inBothLanguages } from "../../language.ts";

export const words = inBothLanguages(
  {
    notFound: "Object not found",
    notFoundWhy: "Check the link, or search for the name or ID.",
    open: "Open main page",
    covers:
      "The proof covers the status and the fields in the overview. Names, tasks, the history and related items are unverified.",
    id: "ID",
    lastBlock: "Last changed in block",
    assignee: "Assigned to",
    due: "Due",
    deadline: "Deadline processing",
    related: "Related items",
    relatedLimit: (most: string) => `Only the ${most} most recently changed items are shown.`,
  },
  {
    notFound: "未找到该对象",
    notFoundWhy: "请检查链接，或按名称、编号搜索。",
    open: "打开主页面",
    covers: "证明涵盖状态和概览中的各字段。名称、待办、历史和相关事项未经验证。",
    id: "编号",
    lastBlock: "最近变更所在区块",
    assignee: "办理方",
    due: "期限",
    deadline: "到期处理",
    related: "相关事项",
    relatedLimit: (most) => `仅显示最近变更的 ${most} 项。`,
  },
);
