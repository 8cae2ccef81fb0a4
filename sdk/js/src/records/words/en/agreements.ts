// Record 26 AGREEMENT: who gets how much of a product's income.
import type { Body, Sentences } from "../body.ts";

const ofBase = (step: Body) => (step.has("base") ? ` of the ${step.term("base")}` : "");

type StepText = (step: Body, currency: string) => string;

function splitText(split: Body, currency: string): string {
  const payees = split.items("payees").map((payee) => {
    const [cap, advance, withheld] = [payee.below("cap"), payee.below("advance"), payee.below("withhold")];
    return [
      `${payee.organisation("party")} ${payee.percent("share_ppm")}`,
      cap.has("total_minor") &&
        `(until it has ${cap.amount("total_minor", currency)}, then ${cap.organisation("overflow")})`,
      advance.has("total_minor") &&
        `(${advance.percent("rate_ppm")} of it to ${advance.organisation("to")}, until ` +
          `${advance.amount("total_minor", currency)} are paid back)`,
      withheld.has("payee") &&
        `(${withheld.percent("rate_ppm")} of it withheld for ${withheld.organisation("payee")})`,
    ]
      .filter(Boolean)
      .join(" ");
  });
  return `of what is left ${payees.join(", ")}`;
}

function percentText(step: Body, currency: string): string {
  return [
    `${step.organisation("payee")} ${step.percent("rate_ppm")}${ofBase(step)}`,
    step.has("min_minor") && `at least ${step.amount("min_minor", currency)}`,
    step.has("max_minor") && `at most ${step.amount("max_minor", currency)}`,
    step.has("cap") && `in all no more than ${step.below("cap").amount("total_minor", currency)}`,
  ]
    .filter(Boolean)
    .join(", ");
}

function tieredText(step: Body, currency: string): string {
  const tiers = step.items("tiers").map((tier) => {
    const upTo = tier.has("upto_minor") ? ` up to ${tier.amount("upto_minor", currency)}` : "";
    return tier.percent("rate_ppm") + upTo;
  });
  return `${step.organisation("payee")} ${tiers.join(", then ")}${ofBase(step)}`;
}

function royaltyText(step: Body): string {
  const items = step
    .items("items")
    .map((item) => `${item.percent("rate_ppm")} to the holders of ${item.object("product")}`);
  return items.join(", ") + ofBase(step);
}

const stepTexts: { readonly [kind: string]: StepText } = {
  tax: (step) => `${step.organisation("payee")} ${step.percent("rate_ppm")} as tax`,
  fixed: (step, currency) => `${step.organisation("payee")} ${step.amount("amount_minor", currency)}`,
  percent: percentText,
  tiered: tieredText,
  royalty: royaltyText,
  recoup: (step, currency) =>
    `${step.organisation("payee")} ${step.percent("rate_ppm")}, until it has ${step.amount("total_minor", currency)}`,
  split: splitText,
};

function stepsText(terms: Body, name: string, currency: string): string {
  const texts = terms.items(name).map((step) => {
    const kind = Object.keys(stepTexts).find((candidate) => step.has(candidate)) ?? "split";
    return stepTexts[kind]?.(step.below(kind), currency);
  });
  return texts.join("; ");
}

function registered(agreement: Body): string {
  const currency = agreement.text("currency");
  const terms = agreement.below("terms");
  const to = agreement.lastValid("effective_to");
  const royalties = terms.has("royalty_steps")
    ? [`What it earns as a royalty goes to: ${stepsText(terms, "royalty_steps", currency)}`]
    : [];
  const guarantees = terms
    .items("guarantees")
    .map(
      (guarantee) =>
        `${guarantee.organisation("guarantor")} guarantees ${guarantee.organisation("party")} ` +
        `${guarantee.amount("amount_minor", currency)} for each closed period`,
    );
  return [
    `From ${agreement.time("effective_from") || "now"} on${to && ` until ${to}`}, the income of ` +
      `${agreement.object("product")} goes to: ${stepsText(terms, "steps", currency)}`,
    ...royalties,
    ...guarantees,
  ].join(". ");
}

export const agreementSentences: Sentences = {
  "26.register": registered,
  "26.end": (end) => {
    const at = end.lastValid("effective_to");
    return `The agreement ${end.object("agreement")} ends ${at ? `after ${at}` : "now"}: nothing can be sold by it any more`;
  },
};
