import { inBothLanguages } from "../../language.ts";

export const words = inBothLanguages(
  {
    stale: {
      title: "Current data is unavailable",
      cause:
        "The node cannot prove that its data is current. It may be cut off from the other nodes, and omit recent sales, transfers or freezes.",
      remedy: "Try again shortly, or use another node. Also check that this device's clock is correct.",
    },
    restarted: {
      title: "The ledger's history has changed",
      cause:
        "Since this browser last verified the ledger, it was restarted from a backup and may have lost final records, or the node is dishonest.",
      remedy:
        "Ask your exchange or regulator whether there was a restart. If so, check whether your recent records still exist. Otherwise, use another node.",
    },
    lastProven: (time: string) => `The ledger was last proven as of ${time}.`,
    viewOldState: "View the old state",
    viewCurrentState: "View the current state",
    oldState: "You are viewing old state",
    oldStateWhy: "Recent sales, transfers and freezes may be missing. Do not rely on it for a decision.",
    restartConfirmed: "My exchange or regulator has confirmed the restart",
    acceptRestart: "Accept the restart",
  },
  {
    stale: {
      title: "无法获取最新数据",
      cause: "节点无法证明其数据为最新。它可能已与其他节点断开，从而遗漏最近的销售、转让或冻结。",
      remedy: "请稍后重试，或改用其他节点，并检查本设备的时钟是否准确。",
    },
    restarted: {
      title: "账本的历史已改变",
      cause: "自本浏览器上次验证以来，账本已从备份重启并可能丢失了已最终确认的记录，或者该节点作假。",
      remedy:
        "请向数据交易机构或监管机构确认是否发生过重启。如是，请检查您最近的记录是否仍然存在；否则请改用其他节点。",
    },
    lastProven: (time) => `账本最近一次得到证明的状态截至${time}。`,
    viewOldState: "查看旧状态",
    viewCurrentState: "查看最新状态",
    oldState: "您正在查看旧状态",
    oldStateWhy: "可能缺少最近的销售、转让和冻结。请勿据此作出决定。",
    restartConfirmed: "数据交易机构或监管机构已向我确认此次重启",
    acceptRestart: "接受此次重启",
  },
);
