// What docs/reference/income.md promises for every agreement and every row of events.
import { expect, it } from "vitest";
import { evaluate, type Outcome, type Scenario, type SharedNode } from "../../src/index.ts";
import { randomScenario } from "./random_scenario.ts";

const scenarios = Array.from({ length: 100 }, (_, seed) => acceptedOf(randomScenario(seed)));
const sum = (amounts: { amount: bigint }[]) => amounts.reduce((all, { amount }) => all + amount, 0n);

/** Without what is refused. */
function acceptedOf({ agreements, events }: Scenario): Scenario {
  const outcome = evaluate({ agreements, events });
  return {
    agreements: agreements.filter((_, i) => outcome.agreements[i]?.ok),
    events: events.filter((_, i) => outcome.results[i]?.ok),
  };
}

function withoutAgreements({ results, totals, state }: Outcome) {
  return { results: results.filter((result) => result.ok), totals, state };
}

/** Whether each royalty became a node of its own, with the whole amount. */
function passesOnAll(nodes: SharedNode[]): boolean {
  const royalties = nodes.flatMap(({ lines }) => lines.filter((line) => line.kind === "royalty"));
  const passedOn = royalties.map(({ payee, amount }) => `${payee} ${amount}`).sort();
  const received = nodes.slice(1).map(({ product, gross }) => `product:${product} ${gross}`);
  return received.sort().join() === passedOn.join();
}

it("shares sales and refunds without a rest", () => {
  for (const scenario of scenarios) {
    const { results } = evaluate(scenario);
    const wrong = scenario.events.filter((event, i) => {
      const result = results[i];
      if (event.type === "close" || !result?.ok || !("nodes" in result)) return false;
      const { nodes } = result;
      const isWhole = nodes.every(({ gross, lines }) => sum(lines) === gross);
      return nodes[0]?.gross !== event.amount || !isWhole || !passesOnAll(nodes);
    });
    expect(wrong).toEqual([]);
  }
});

it("leaves nobody anything, and no counter above zero, when all sales are refunded", () => {
  for (const { agreements, events } of scenarios) {
    const moves = events.filter((event) => event.type !== "close");
    const refunds = moves.flatMap((sale) => {
      if (sale.type !== "revenue") return [];
      const before = moves.filter((event) => event.type === "refund" && event.of === sale.id);
      const amount = sale.amount - sum(before);
      return amount === 0n
        ? []
        : [{ type: "refund" as const, id: `rest of ${sale.id}`, of: sale.id, amount }];
    });
    const { results, totals, state } = evaluate({ agreements, events: [...moves, ...refunds] });
    expect(results.filter((result) => !result.ok)).toEqual([]);
    expect([totals, state.used]).toEqual([{}, {}]);
  }
});

it("changes nothing by what it refuses", () => {
  scenarios.forEach((accepted, seed) => {
    expect(withoutAgreements(evaluate(randomScenario(seed)))).toEqual(withoutAgreements(evaluate(accepted)));
  });
});

it("does not depend on which product's agreement is registered first", () => {
  for (const { agreements, events } of scenarios) {
    const names = [...new Set(agreements.map(({ agreement }) => agreement))].reverse();
    const others = names.flatMap((name) => agreements.filter(({ agreement }) => agreement === name));
    const outcome = withoutAgreements(evaluate({ agreements: others, events }));
    expect(outcome).toEqual(withoutAgreements(evaluate({ agreements, events })));
  }
});
