import { ledgerTerms } from "circula";
import { inBothLanguages, language } from "../../language.ts";
import { wordFor } from "../words.ts";

/** A code without a label is shown as it is. */
export const actionLabel = (action: string) => wordFor(ledgerTerms[language()].task_actions, action);
export const outcomeLabel = (outcome: string) => wordFor(ledgerTerms[language()].task_outcomes, outcome);

/** The action as a heading, link or button. */
export const taskName = (action: string) => capitalised(actionLabel(action));

const capitalised = (text: string) => text.slice(0, 1).toUpperCase() + text.slice(1);

export const words = inBothLanguages(
  {
    you: "you",
    youFirst: "You",
    roles: { registrar: "a registrar", regulator: "a regulator" },
  },
  {
    you: "您",
    youFirst: "您",
    roles: { registrar: "登记机构", regulator: "监管机构" },
  },
);
