import { inBothLanguages } from "../../language.ts";

export const words = inBothLanguages(
  {
    summary: "All trade in progress at this exchange, longest wait first.",
    waitingFor: "Who is next",
    daysWaiting: "Days waiting",
    oldest: (days: number) => `Longest wait: ${days} ${days === 1 ? "day" : "days"}`,
    late: (count: number) => `${count} overdue`,
    inProgress: "Trade in progress",
    empty: "No trade is in progress",
    showAll: "Show all stages",
  },
  {
    summary: "本机构全部进行中的交易，等待最久的排在最前。",
    waitingFor: "待办方",
    daysWaiting: "已等待天数",
    oldest: (days) => `最长已等待 ${days} 天`,
    late: (count) => `${count} 笔逾期`,
    inProgress: "进行中的交易",
    empty: "暂无进行中的交易",
    showAll: "查看全部环节",
  },
);
