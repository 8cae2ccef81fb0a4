// Tariffs, budgets and monthly milestones. The auxiliary flag `metered` selects their inputs.

import type { JsonObject, Shape } from "circula";
import standard from "../../../../definitions/contract_defaults.json";
import { words } from "../../ledger/metering/words.ts";
import { ledgerTime } from "../../ledger/queries.ts";
import { isoDay, isoMoment } from "../../time.ts";
import { lookUp } from "../lookup.ts";
import type { Input, Values } from "../model.ts";
import { type Adapters, type Completion, computed, prominent } from "./completion.ts";

type Inputs = Readonly<Record<string, Partial<Input>>>;

const whenMetered = (operation: string, expected = true) => ({
  when: (values: Values) => Boolean(values[`${operation}.metered`]) === expected,
});
const derivedFlag = { ...computed, kind: "flag" } as const;

export const monthFormat = { pattern: /^2\d{3}-(0[1-9]|1[0-2])$/, example: "2026-03" };

export const hasTariff = async (listing: string) =>
  (await lookUp<Shape<"ListingState">>(listing))?.model === "tiered";

export const tariffInputs = (): Inputs => ({
  metered: { kind: "flag", caption: words().chargePerCall, ...prominent },
  "tariff.tiers": whenMetered("list"),
  "tariff.tolerance_ppm": { ...whenMetered("list"), default: String(standard.tolerance_ppm / 10_000) },
});

export const budgetInputs = (): Inputs => ({
  metered: derivedFlag,
  quantity: whenMetered("place", false),
  budget: {
    ...whenMetered("place"),
    ...prominent,
    kind: "amount",
    caption: words().budget,
    hint: words().budgetHint,
  },
});

export const monthlyInputs = (): Inputs => ({
  metered: derivedFlag,
  milestones: whenMetered("sign", false),
  "licence.to_s": whenMetered("sign", false),
  first_month: {
    ...whenMetered("sign"),
    caption: words().firstMonth,
    required: true,
    format: monthFormat,
  },
  months: {
    ...whenMetered("sign"),
    kind: "number",
    caption: words().months,
    hint: words().monthsHint,
    required: true,
    range: [1, standard.ledger.milestones_max],
  },
});

export async function monthlyDefaults(): Promise<object> {
  const nowMs = await ledgerTime(new AbortController().signal);
  const licence = { modes: [standard.modes.tariff] };
  return { metered: true, first_month: isoDay(nowMs).slice(0, 7), months: 1, licence };
}

/** The exclusive end of the `count` months from the one in which `iso` lies, at UTC+8. */
const endOfMonthsMs = (iso: string, count: number) =>
  Date.UTC(Number(iso.slice(0, 4)), Number(iso.slice(5, 7)) - 1 + count, 1, -8);

const monthEndingAt = (endMs: number) => ({ trigger: "usage", due_s: isoMoment(endMs - 1000) });

/** Divides the order's budget equally. The first months get the remainder. */
export async function fillMonths(body: Completion): Promise<void> {
  const total = BigInt((await body.state<Shape<"OrderState">>("order")).total_minor);
  const [first, months] = [body.text("first_month"), BigInt(body.text("months"))];
  const milestones = Array.from({ length: Number(months) }, (_, at) => ({
    ...monthEndingAt(endOfMonthsMs(first, at + 1)),
    amount_minor: total / months + (at < total % months ? 1n : 0n),
  }));
  body.set("milestones", milestones);
  body.set("licence.to_s", isoMoment(endOfMonthsMs(first, milestones.length)));
}

/** Extends a milestone to the end of the month of its last day. */
export const asMonth = ({ due_s, ...milestone }: JsonObject) => ({
  ...milestone,
  ...monthEndingAt(endOfMonthsMs(isoDay(Date.parse(String(due_s)) - 1), 1)),
});

export const meteringAdapters: Adapters = {
  "listing tariff": {
    inputs: () => ({ "tariff.tolerance_ppm": prominent }),
    prefill: async (id) => lookUp(`tariff/${id}/${(await lookUp<Shape<"ListingState">>(id))?.price_version}`),
  },
  "usage count": {
    inputs: () => ({
      final: prominent,
      log: { required: true, when: (values) => Boolean(values["count.final"]) },
    }),
  },
};
