// Who gets what of a sale, computed here as every node does it (docs/reference/income.md).

import {
  AgreementTerms,
  evaluate,
  fromView,
  type Json,
  type RevenueStep,
  readTerms,
  type Shape,
  type SharedLine,
} from "circula";

/** `payee` is an organisation, or "product:pd-…", whose own agreement shares a royalty further. */
export type Part = Pick<SharedLine, "payee" | "kind" | "amount">;

/**
 * As if it were the first sale: what was recouped, capped or counted before is not looked at. Undefined when the terms
 * cannot share it.
 */
export function partsOf(terms: Shape<"AgreementTerms">, amount: bigint): Part[] | undefined {
  const { rounding, steps } = readTerms(fromView(AgreementTerms, terms as Json));
  const version = { version: 1n, effective_from: 0n, rounding };
  const sources = new Set(steps.flatMap(royaltiesOf));
  const { results } = evaluate({
    agreements: [
      { ...version, agreement: "it", product: "it", steps },
      ...Array.from(sources, (product) => ({
        ...version,
        agreement: product,
        product,
        steps: [{ kind: "split" as const, payees: [{ party: product, ppm: 1_000_000n }] }],
      })),
    ],
    events: [{ type: "revenue", id: "sale", product: "it", time: 0n, amount }],
  });
  const [sale] = results;
  return sale?.ok && "nodes" in sale ? sale.nodes[0]?.lines : undefined;
}

const royaltiesOf = (step: RevenueStep) =>
  step.kind === "royalty" ? step.items.map(({ product }) => product) : [];
