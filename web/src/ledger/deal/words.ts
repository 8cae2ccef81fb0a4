import { taskTerms } from "circula/internal";
import { capitalised, inBothLanguages, language } from "../../language.ts";
import { wordFor } from "../words.ts";

/** A code without a label is shown as it is. */
export const actionLabel = (action: string) => wordFor(taskTerms[language()].task_actions, action);
export const outcomeLabel = (outcome: string) => wordFor(taskTerms[language()].task_outcomes, outcome);

/** The action as a heading, link or button. */
export const taskName = (action: string) => capitalised(actionLabel(action));

export const words = inBothLanguages(
  {
    units: (isPlural: boolean) => {
      const s = isPlural ? "s" : "";
      return {
        unspecified: `unit${s}`,
        call: `call${s}`,
        row: `row${s}`,
        mb: "MB",
        seat: `seat${s}`,
        month: `month${s}`,
        file: `file${s}`,
      };
    },
    subscription: {
      title: "Subscription",
      snapshot: "Snapshot",
      updatesTo: (day: string) => `Updates to ${day}`,
      snapshotCosts: (price: string) =>
        `The snapshot is the newest revision at delivery, and costs ${price}.`,
      updates: (periods: number, day: string) =>
        `Updates follow until ${day}, in ${periods} ${periods === 1 ? "period" : "periods"}. Each is funded and accepted separately.`,
      noUpdates: "No updates are included. They require more months than the snapshot costs.",
      leaving:
        "The buyer can leave and take back the money for periods that have not started, and keeps its revisions until the licence ends.",
    },
    disputed: "In dispute",
    age: "Age",
    days: (days: number) => (days < 1 ? "under a day" : days === 1 ? "1 day" : `${days} days`),
    late: "Late",
    since: (time: string) => ` Waiting since ${time}.`,
    from: (time: string) => `From ${time}`,
    meanwhile: (outcome: string) => `Until then, ${outcome}`,
    you: "you",
    youFirst: "You",
    roles: { registrar: "a registrar", regulator: "a regulator", arbitrator: "the arbitrator" },
  },
  {
    units: () => ({
      unspecified: "单位",
      call: "次",
      row: "行",
      mb: "MB",
      seat: "席位",
      month: "个月",
      file: "份",
    }),
    subscription: {
      title: "订阅",
      snapshot: "快照",
      updatesTo: (day) => `更新至${day}`,
      snapshotCosts: (price) => `快照即交付时的最新修订版，价格为${price}。`,
      updates: (periods, day) => `此后持续更新至${day}，共 ${periods} 期，每期分别预留款项和验收。`,
      noUpdates: "不含更新。订购月数须多于快照折合的月数，才包含更新。",
      leaving: "买方可退订并取回尚未开始各期的款项，已获得的修订版可使用至许可期满。",
    },
    disputed: "争议中",
    age: "已等待",
    days: (days) => (days < 1 ? "不足 1 天" : `${days} 天`),
    late: "已拖延",
    since: (time) => `自${time}起等待。`,
    from: (time) => `${time}起`,
    meanwhile: (outcome) => `办理之前，${outcome}`,
    you: "您",
    youFirst: "您",
    roles: { registrar: "登记机构", regulator: "监管机构", arbitrator: "仲裁机构" },
  },
);
