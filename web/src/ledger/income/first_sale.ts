import { AgreementTerms, evaluate, type Json, type RevenueStep, type Shape } from "circula";
import { fromView, readTerms } from "circula/internal";

/**
 * Shares an amount with the ledger's arithmetic, with all caps and recoupments at zero. A royalty line names its `source`
 * and is not followed upstream. Returns undefined if the terms are invalid.
 */
export function firstSale(terms: Shape<"AgreementTerms">, amount: bigint) {
  const { rounding, steps } = readTerms(fromView(AgreementTerms, terms as Json));
  const version = { version: 1n, effective_from: 0n, rounding };
  const sources = new Set(steps.flatMap(royaltiesOf));
  const { results } = evaluate({
    agreements: [
      { ...version, agreement: "sold", product: "sold", steps },
      ...Array.from(sources, (product) => ({
        ...version,
        agreement: product,
        product,
        steps: [{ kind: "split" as const, payees: [{ party: product, ppm: 1_000_000n }] }],
      })),
    ],
    events: [{ type: "revenue", id: "sale", product: "sold", time: 0n, amount }],
  });
  const [sale] = results;
  const lines = sale?.ok && "nodes" in sale ? sale.nodes[0]?.lines : undefined;
  // Evaluation gives every source a product's prefix, even an asset.
  const ids = terms.steps?.flatMap(({ royalty }) => royalty?.items ?? []).map(({ product = "" }) => product);
  return lines?.map((line) => ({ ...line, source: ids?.find((id) => line.payee.endsWith(id.slice(3))) }));
}

const royaltiesOf = (step: RevenueStep) =>
  step.kind === "royalty" ? step.items.map(({ product }) => product) : [];
