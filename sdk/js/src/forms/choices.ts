// Labels of enum values. Separate from fields.ts, so that a page can use them without loading all field labels.
import { basicTerms } from "../generated/basic_terms.ts";
import type { DocumentLanguage } from "../values/words.ts";
import type { EnumType } from "../wire/message.ts";

const schemes = { ed25519: "Ed25519", sm2: "SM2" };

/** The additions cannot go into words.json, because released documents must not change. */
const labels: Record<DocumentLanguage, Readonly<Record<string, string>>> = {
  en: {
    ...schemes,
    api: "API",
    tee: "trusted execution environment",
    mpc: "secure multi-party computation",
    federated: "federated learning",
  },
  zh: {
    ...basicTerms.zh.terms,
    ...schemes,
    acceptance: "验收",
    description: "说明",
    rights: "权利",
    objection: "异议",
    year: "年",
  },
};

export function choiceLabel(language: DocumentLanguage, value: string): string {
  return (Object.hasOwn(labels[language], value) && labels[language][value]) || value.replaceAll("_", " ");
}

/** The selectable values of an enum, in the ledger's order. */
export function choicesOf(type: EnumType): string[] {
  return Object.values(type).filter((value) => value !== "unspecified");
}
