import { ledgerTerms } from "circula";
import type { ComponentChildren } from "preact";
import { inBothLanguages, language } from "../../language.ts";
import { wordFor } from "../words.ts";

type Part = ComponentChildren;

/** A code without a label is shown as it is. */
export const actionLabel = (action: string) => wordFor(ledgerTerms[language()].task_actions, action);
export const outcomeLabel = (outcome: string) => wordFor(ledgerTerms[language()].task_outcomes, outcome);

/** The action as a heading, link or button. */
export const taskName = (action: string) => capitalised(actionLabel(action));
export const consequence = (outcome: string) => capitalised(outcomeLabel(outcome));

const capitalised = (text: string) => text.slice(0, 1).toUpperCase() + text.slice(1);

export const words = inBothLanguages(
  {
    you: "you",
    youFirst: "You",
    roles: { registrar: "a registrar", regulator: "a regulator" },
    blocked: (code: string) => ` (currently blocked: ${code})`,
    isTo: (who: Part, isOne: boolean, act: string): Part => [who, isOne ? " is to " : " are to ", act],
    wasTo: (who: Part, isOne: boolean, act: string): Part => [who, isOne ? " was to " : " were to ", act],
    may: (who: Part, act: string): Part => [who, " may ", act],
    by: (until: string) => ` by ${until}`,
    orElse: (otherwise: string) => `, or ${otherwise}`,
    now: (otherwise: string) => `; now ${otherwise}`,
  },
  {
    you: "您",
    youFirst: "您",
    roles: { registrar: "登记机构", regulator: "监管机构" },
    blocked: (code) => `（当前无法办理：${code}）`,
    isTo: (who, _isOne, act) => ["待", who, act],
    wasTo: (who, _isOne, act) => ["本应由", who, act],
    may: (who, act) => [who, "可以", act],
    by: (until) => `，期限为${until}`,
    orElse: (otherwise) => `，逾期${otherwise}`,
    now: (otherwise) => `，现已逾期，${otherwise}`,
  },
);
