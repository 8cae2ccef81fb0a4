// Record 26 AGREEMENT: who gets how much of a product's income.
import type { Body, Sentences } from "../body.ts";

const ofBase = (step: Body) => (step.has("base") ? `${step.term("base")}的 ` : "");

type StepText = (step: Body, currency: string) => string;

function splitText(split: Body, currency: string): string {
  const payees = split.items("payees").map((payee) => {
    const [cap, advance, withheld] = [payee.below("cap"), payee.below("advance"), payee.below("withhold")];
    return [
      `${payee.organisation("party")} ${payee.percent("share_ppm")}`,
      cap.has("total_minor") &&
        `（累计达 ${cap.amount("total_minor", currency)} 后归 ${cap.organisation("overflow")}）`,
      advance.has("total_minor") &&
        `（其中 ${advance.percent("rate_ppm")} 归 ${advance.organisation("to")}，直至偿还 ` +
          `${advance.amount("total_minor", currency)}）`,
      withheld.has("payee") &&
        `（其中 ${withheld.percent("rate_ppm")} 为 ${withheld.organisation("payee")} 代扣）`,
    ]
      .filter(Boolean)
      .join("");
  });
  return `余额中 ${payees.join("、")}`;
}

function percentText(step: Body, currency: string): string {
  return [
    `${step.organisation("payee")} ${ofBase(step)}${step.percent("rate_ppm")}`,
    step.has("min_minor") && `至少 ${step.amount("min_minor", currency)}`,
    step.has("max_minor") && `至多 ${step.amount("max_minor", currency)}`,
    step.has("cap") && `累计不超过 ${step.below("cap").amount("total_minor", currency)}`,
  ]
    .filter(Boolean)
    .join("，");
}

function tieredText(step: Body, currency: string): string {
  const tiers = step.items("tiers").map((tier) => {
    const upTo = tier.has("upto_minor") ? `（至 ${tier.amount("upto_minor", currency)} 为止）` : "";
    return tier.percent("rate_ppm") + upTo;
  });
  return `${step.organisation("payee")} ${ofBase(step)}${tiers.join("，其后 ")}`;
}

const stepTexts: { readonly [kind: string]: StepText } = {
  tax: (step) => `${step.organisation("payee")} ${step.percent("rate_ppm")}（税款）`,
  fixed: (step, currency) => `${step.organisation("payee")} ${step.amount("amount_minor", currency)}`,
  percent: percentText,
  tiered: tieredText,
  royalty: (step) =>
    step
      .items("items")
      .map((item) => `${item.object("product")} 的权利人 ${ofBase(step)}${item.percent("rate_ppm")}`)
      .join("、"),
  recoup: (step, currency) =>
    `${step.organisation("payee")} ${step.percent("rate_ppm")}，直至收回 ${step.amount("total_minor", currency)}`,
  split: splitText,
};

function stepsText(terms: Body, name: string, currency: string): string {
  const texts = terms.items(name).map((step) => {
    const kind = Object.keys(stepTexts).find((candidate) => step.has(candidate)) ?? "split";
    return stepTexts[kind]?.(step.below(kind), currency);
  });
  return texts.join("；");
}

function registered(agreement: Body): string {
  const currency = agreement.text("currency");
  const terms = agreement.below("terms");
  const [from, to] = [agreement.time("effective_from"), agreement.lastValid("effective_to")];
  const royalties = terms.has("royalty_steps")
    ? [`作为许可使用费所得的部分依次归：${stepsText(terms, "royalty_steps", currency)}`]
    : [];
  const guarantees = terms
    .items("guarantees")
    .map(
      (guarantee) =>
        `${guarantee.organisation("guarantor")} 向 ${guarantee.organisation("party")} 保证每个结算期 ` +
        guarantee.amount("amount_minor", currency),
    );
  return [
    `${from ? `自 ${from} 起` : "从现在起"}${to && `至 ${to} 为止`}，${agreement.object("product")} 的收益依次归：` +
      stepsText(terms, "steps", currency),
    ...royalties,
    ...guarantees,
  ].join("。");
}

export const agreementSentences: Sentences = {
  "26.register": registered,
  "26.end": (end) => {
    const at = end.lastValid("effective_to");
    return `协议 ${end.object("agreement")} ${at ? `于 ${at} 之后` : "立即"}终止：此后不能再按它销售`;
  },
};
