import { inBothLanguages } from "../language.ts";

export const words = inBothLanguages(
  {
    outage: {
      label: "Service status",
      details: "View nodes",
      failed: (voters: number) =>
        voters === 1 ? "1 voting node is unavailable" : `${voters} voting nodes are unavailable`,
      remedy: (symptoms: string[], action: string) => `${symptoms.join(". ")}. ${action}.`,
      contact: "Operators to contact:",
      titles: {
        stopped: "The ledger has stopped",
        not_final: "New records cannot become final",
        unknown: "The ledger's status is unknown",
        unreachable: "Connection to the node lost",
      },
      effects: {
        running: "The ledger is still processing records.",
        at_risk: "The ledger is still processing records, but one more failure would interrupt it.",
        stopped:
          "You can view existing records. New records cannot be processed until enough nodes are running.",
        not_final:
          "You can view existing records. New receipts and proofs are delayed until enough nodes are running.",
        unreachable:
          "This page may be out of date. Check your connection, ask the operator to restart the node, or use another node.",
      },
    },
    toContent: "Skip to content",
    menu: "Menu",
    locked: "No key in this tab",
    signOut: "Sign out",
    rehearsal: "Rehearsal chain: records have no legal effect",
    noPage: "Page not found",
    loadFailed: "Cannot load this page",
    loadFailedWhy: "The node is unreachable, or was upgraded after you opened this tab.",
    height: (height: string, time: string) => `Block ${height} · ${time} (UTC+8)`,
  },
  {
    outage: {
      label: "服务状态",
      details: "查看节点",
      failed: (voters) => `${voters} 个投票节点不可用`,
      remedy: (symptoms, action) => `${symptoms.join("。")}。${action}。`,
      contact: "请联系运维方：",
      titles: {
        stopped: "账本已停止运行",
        not_final: "新记录无法最终确认",
        unknown: "账本状态未知",
        unreachable: "与节点的连接已中断",
      },
      effects: {
        running: "账本仍可正常处理记录。",
        at_risk: "账本仍可处理记录，但再有一个节点故障就会中断。",
        stopped: "已有记录仍可查看。节点恢复前，无法处理新记录。",
        not_final: "已有记录仍可查看。节点恢复前，无法出具新的回执和证明。",
        unreachable: "本页内容可能已过时。请检查网络连接、联系运维方重启节点，或改用其他节点。",
      },
    },
    toContent: "跳到正文",
    menu: "菜单",
    locked: "本标签页无密钥",
    signOut: "退出",
    rehearsal: "演练链：记录不具法律效力",
    noPage: "页面不存在",
    loadFailed: "页面加载失败",
    loadFailedWhy: "节点无法连接，或已在您打开页面后升级。",
    height: (height, time) => `区块 ${height} · ${time}（UTC+8）`,
  },
);
