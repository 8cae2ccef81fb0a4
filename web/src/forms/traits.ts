// Properties of fields that their definitions lack. A key matches the end of a field's full path.

import type { Traits } from "./model.ts";
import {
  codes,
  currencies,
  industries,
  nodes,
  objects,
  organisations,
  ownKeys,
  parameters,
  policyTypes,
  regions,
  sizeClasses,
  stoppableTypes,
} from "./sources.ts";

const format = (pattern: RegExp, example: string): Traits => ({ format: { pattern, example } });
const organisation = (role?: string): Traits => ({ kind: "organisation", source: organisations(role) });
const each = (keys: string, shared: Traits) =>
  Object.fromEntries(keys.split(" ").map((key) => [key, shared]));

const code = /^[a-z0-9._-]{1,32}$/;
const purpose = { ...format(code, "traffic-planning"), source: codes("purposes"), sorted: true };

export const traits: Readonly<Record<string, Traits>> = {
  ...each("payee party guarantor overflow advance.to seller buyer successor parent", organisation()),
  ...each("exchange guaranteed_at", organisation("exchange")),
  ...each("before before_ms", { hidden: true, required: false }),
  ...each("move.from move.to paid.from paid.to received.from received.to", {
    ...organisation("exchange"),
    prominent: true,
  }),
  "bank.after": organisation("bank"),
  // Title parameters are not stored until their first change, so their current value may have to be entered.
  "parameter.before": { required: false },
  "stop.type": { source: stoppableTypes },
  "approval_rules.record_type": { source: policyTypes },
  ...each("officer_keys cdo_keys finance_keys", { range: [0, 3], required: false, prominent: true }),
  min_amount_minor: { required: false, prominent: true },
  min_grade: { range: [1, 5], required: false, prominent: true },
  "rules.approvals": { hidden: true },
  ...each("Org.register.oid admit.oid", { source: undefined }),
  lender: organisation("bank"),
  forum: organisation("arbitrator"),
  "enforce.regulator": { ...organisation("regulator"), prominent: true },

  ...each("region territory within", {
    ...format(/^(\d\d){1,3}$|^(\d{3}){3,4}$/, "350200"),
    source: regions,
  }),
  industry: { ...format(/^[A-Z]?\d{0,4}$/, "J66"), source: industries },
  category: { ...format(code, "transport"), source: codes("categories"), prominent: true },
  currency: { ...format(/^[A-Z]{3}$/, "CNY"), source: currencies, default: "CNY" },
  purpose: { ...purpose, prominent: true },
  purposes: purpose,
  parameter: { source: parameters },
  ...each("replaces revoke.public_key", { source: ownKeys }),
  ...each("remove promote", { source: nodes }),
  decision: { source: objects("decision"), hexLengths: [32] },
  ...each("Resolution.vote.decision Resolution.veto.decision Resolution.enact.decision", {
    source: objects("resolution"),
    hexLengths: [32],
  }),

  ...each("reason note", { prominent: true }),
  ...each("summary details.description", { kind: "name", prominent: true }),
  last_four: format(/^[0-9A-Z]{4}$/, "4711"),
  id: format(/^[\w.-]{1,32}$/, "advance-1"),
  ...each("Product.register.description.schema Product.version.description.schema", {
    isSample: true,
    prominent: true,
  }),
  ...each("sample_url terms_url contact_url", format(/^https:\/\/\S+$/, "https://example.com/data")),
  ...each("holidays workdays", { ...format(/^\d{4}-\d\d-\d\d$/, "2027-10-01"), sorted: true }),
  ...each("possession signature", { hexLengths: [128, 130] }),
  ...each("order.account order.reference", { kind: "reference" }),
  standards: { limit: { most: 40, unit: "bytes" }, sorted: true },

  grade: { range: [1, 5], prominent: true },
  personal_information: { prominent: true },
  acceptance_days: { range: [1, 90] },
  onward_depth: { range: [0, 4] },
  data_subjects_bucket: { source: sizeClasses },
  ...each("accepted_at_s signed_at_s compromised_since_s from_ms to_ms until_ms", {
    withTime: true,
  }),
  ...each("holding use operation", { shares: "ppm", sorted: true, prominent: true }),
  inputs: { shares: "weight_ppm" },
  payees: { shares: "share_ppm" },

  up_to_units: { required: false, prominent: true },
  rounding: { default: "largest_remainder", required: false },
  "reject.findings": { required: true },
  "milestones.trigger": { default: "delivery", hidden: true },
  ...each("milestones.n report.milestones.due_s size_bytes model", { hidden: true, required: false }),
  "sources.asset": { when: ({ how }) => how === "derived" },
  ...each("milestone quantity weight_ppm upto_minor upheld refused confidential guarantee_period", {
    prominent: true,
  }),
  ...each("with_products complete.content endpoint document list.price_minor offer.price_minor", {
    prominent: true,
  }),
};

/** Fields without a command-line option are required, except for these. */
export const optionalFields: ReadonlySet<string> = new Set(
  `advance agreement_version approvals cap category contact contact_url coverage
  data_items data_subjects_bucket details.modes effective_from_s effective_to_s evidence exclusivity from_s guarantee_period
  guaranteed_at guarantees holding holidays industry inputs.basis inputs.version level max_minor min_minor national_no operation
  parent price_minor product_version profile.licence purposes region registrar_code remarks rows royalty_steps sample_url schema sources
  span_from_s span_to_s standards successor summary terms_url to_s until_ms update_frequency upto_minor use weight_ppm withhold workdays beside_because`.split(
    /\s+/,
  ),
);
