import type { Sentences } from "../body.ts";
import { agreementSentences } from "./agreements.ts";
import { dealSentences } from "./deals.ts";
import { memberSentences } from "./members.ts";
import { moneySentences } from "./money.ts";
import { titleSentences } from "./titles.ts";

export const english: Sentences = {
  ...memberSentences,
  ...titleSentences,
  ...dealSentences,
  ...moneySentences,
  ...agreementSentences,
};
