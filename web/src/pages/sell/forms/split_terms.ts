// Converts between the values of the split form and the terms of a revenue agreement.

import type { Shape } from "circula";
import { isOrganisationCode } from "circula/internal";
import standard from "../../../../../definitions/contract_defaults.json";
import { share } from "../../../amount.ts";
import type { Errors, Value, Values } from "../../../forms/model.ts";
import { isGroup, textOf } from "../../../forms/values.ts";
import { words as formWords } from "../../../forms/words.ts";
import { readPercent, wholePpm } from "../../../numbers.ts";
import { words } from "../../../selling/form_words.ts";
import type { Sale } from "./sale.ts";

const payeesMax = standard.ledger.payees_max;

const percent = (ppm = 0) => String(ppm / 10_000);
/** NaN for invalid text, which the form reports by itself. */
const ppmOf = (value: Value) => Number(readPercent(textOf(value).trim() || "0"));

/** Starts from earlier terms if there are any, and otherwise pays the holders by their shares. */
export function splitValues(
  sale: Sale,
  earlier: Shape<"AgreementTerms"> | undefined,
  hasFee: boolean,
): Values {
  const steps = earlier?.steps ?? [];
  const fee = steps.find((step) => sale.exchanges.some(([id]) => id === step.percent?.payee))?.percent;
  const paid = steps.flatMap(({ royalty }) => royalty?.items ?? []);
  const payees =
    steps.at(-1)?.split?.payees ?? sale.holders.map(({ oid, ppm }) => ({ party: oid, share_ppm: ppm }));
  const rates = sale.royalties.map(({ id, ppm }) => [
    id,
    percent(Math.max(ppm, paid.find(({ product }) => product?.slice(3) === id.slice(3))?.rate_ppm ?? 0)),
  ]);
  return {
    ...Object.fromEntries(rates),
    ...(hasFee && {
      exchange: fee?.payee ?? sale.exchange,
      fee: percent(fee?.rate_ppm),
    }),
    payees: payees.map(({ party, share_ppm }) => ({ party, share: percent(share_ppm) })),
  };
}

/** The fee and royalties are shares of the price, and the payees share the rest. `terms` is absent while incomplete. */
export function readSplit(
  { royalties, fees }: Sale,
  values: Values,
): { terms?: Shape<"AgreementTerms">; errors: Errors } {
  const { exchange, fee, payees: rows } = values;
  const say = words();
  const errors = new Map<string, string>();
  const rate_ppm = fees.get(textOf(exchange)) ?? ppmOf(fee);
  const items = royalties.map(({ id, ppm }) => {
    if (ppmOf(values[id]) < ppm) errors.set(id, say.royaltyHint(share(ppm)));
    return { product: id, rate_ppm: ppmOf(values[id]) };
  });
  const payees = [rows].flat().map((row, index) => {
    const { party, share: typed }: Values = isGroup(row) ? row : {};
    if (ppmOf(typed) === 0) errors.set(`payees.${index}.share`, formWords().zero);
    return { party: textOf(party).normalize("NFKC").trim().toUpperCase(), share_ppm: ppmOf(typed) };
  });
  const deducted = items.reduce((sum, item) => sum + item.rate_ppm, rate_ppm);
  if (deducted > wholePpm)
    errors.set(fees.has(textOf(exchange)) ? "payees" : "fee", say.deductionsTooHigh(share(deducted)));
  if (payees.length > payeesMax) errors.set("payees", say.tooManyPayees(payeesMax));
  const isComplete =
    !Number.isNaN(deducted) &&
    payees.every(({ party, share_ppm }) => isOrganisationCode(party) && share_ppm > 0);
  if (errors.size > 0 || !isComplete) return { errors: Object.fromEntries(errors) };

  const steps: Shape<"AgreementStep">[] = [
    ...(rate_ppm > 0 ? [{ percent: { payee: textOf(exchange), base: "gross" as const, rate_ppm } }] : []),
    ...(items.length > 0 ? [{ royalty: { base: "gross" as const, items } }] : []),
    { split: { payees } },
  ];
  return { terms: { rounding: standard.rounding as Shape<"Rounding">, steps }, errors: {} };
}
