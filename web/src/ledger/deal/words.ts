import { ledgerTerms } from "circula";
import { capitalised, inBothLanguages, language } from "../../language.ts";
import { wordFor } from "../words.ts";

/** A code without a label is shown as it is. */
export const actionLabel = (action: string) => wordFor(ledgerTerms[language()].task_actions, action);
export const outcomeLabel = (outcome: string) => wordFor(ledgerTerms[language()].task_outcomes, outcome);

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
    disputed: "In dispute",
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
    disputed: "争议中",
    you: "您",
    youFirst: "您",
    roles: { registrar: "登记机构", regulator: "监管机构", arbitrator: "仲裁机构" },
  },
);
