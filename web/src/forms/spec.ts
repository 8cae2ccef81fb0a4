import type { RecordForm } from "circula";
import { defaultAudience, isDocumentField } from "../documents/fields.ts";
import { type FormKind, forms } from "./catalogue.ts";
import { customInput, inputOf } from "./inputs.ts";
import { assessmentAdapters } from "./kinds/assessments.ts";
import { type Adapter, fullPath } from "./kinds/completion.ts";
import { controlAdapters } from "./kinds/controls.ts";
import { disputeAdapters } from "./kinds/disputes.ts";
import { governanceAdapters } from "./kinds/governance.ts";
import { memberAdapters } from "./kinds/members.ts";
import { meteringAdapters } from "./kinds/metering.ts";
import { moneyAdapters } from "./kinds/money.ts";
import { operationAdapters } from "./kinds/operations.ts";
import { securityAdapters } from "./kinds/security.ts";
import { sharingAdapters } from "./kinds/sharing.ts";
import { standingOfferAdapters } from "./kinds/standing_offers.ts";
import { titleAdapters } from "./kinds/titles.ts";
import { tradeAdapters } from "./kinds/trade.ts";
import type { Input, InputSet } from "./model.ts";
import { alternativesOf } from "./values.ts";

/** Fields are identified by their paths in the SDK's form. Fixed fields are not displayed. */
export interface FormOptions extends Omit<InputSet, "inputs"> {
  /** Displays just these fields, in this order, without "More options". */
  readonly only?: readonly string[] | undefined;
  readonly required?: readonly string[] | undefined;
  readonly labels?: Readonly<Record<string, string>> | undefined;
  readonly hints?: Readonly<Record<string, string>> | undefined;
}

export interface FormSpec extends InputSet {
  readonly form: RecordForm;
  readonly adapter: Adapter;
  /** The start of the paths below the operation, such as "transfer.". */
  readonly prefix: string;
}

const adapters = {
  ...titleAdapters,
  ...assessmentAdapters,
  ...securityAdapters,
  ...operationAdapters,
  ...sharingAdapters,
  ...tradeAdapters,
  ...standingOfferAdapters,
  ...disputeAdapters,
  ...meteringAdapters,
  ...moneyAdapters,
  ...memberAdapters,
  ...controlAdapters,
  ...governanceAdapters,
};

export function formSpec(kind: FormKind, options: FormOptions): FormSpec {
  const form = forms.get(kind);
  if (!form) throw new Error(`unknown form "${kind}"`);
  const adapter = adapters[kind] ?? {};
  const prefix = form.operation ? `${form.operation}.` : "";
  const inputs = new Map(form.fields.map((field) => [field.path, inputOf(form.body.name, field)]));
  for (const [name, changes] of Object.entries(adapter.inputs?.() ?? {})) {
    const path = fullPath(prefix, name);
    inputs.set(path, { ...(inputs.get(path) ?? customInput(path, "", changes)), ...changes } as Input);
  }
  const all = [...inputs.values()].map((input) => withAudience(input, `${form.body.name}.${form.operation}`));
  const ordered = all
    .filter(({ replaces }) => !replaces)
    .flatMap((input) => [input, ...all.filter(({ replaces }) => replaces === input.path)]);
  const { by, currency, fixed } = options;
  return { form, adapter, prefix, by, currency, fixed, inputs: customised(ordered, options) };
}

function withAudience(input: Input, owner: string): Input {
  const field = input.path.split(".").at(-1) ?? "";
  if (input.kind === "digest" && isDocumentField(field))
    return { ...input, audience: defaultAudience(owner, field) };
  return { ...input, members: input.members.map((member) => withAudience(member, owner)) };
}

function customised(
  inputs: readonly Input[],
  { fixed = {}, only, required, labels, hints }: FormOptions,
): Input[] {
  const isFixed = ({ path }: Input) => fixed[path] !== undefined;
  const rank = ({ path, when }: Input) =>
    only?.includes(path) ? only.indexOf(path) : when && only ? only.length : -1;
  return inputs
    .filter((input) => isFixed(input) || !alternativesOf(input, inputs).some(isFixed))
    .map((input) => ({
      ...input,
      caption: labels?.[input.path] ?? input.caption,
      hint: hints?.[input.path] ?? input.hint,
      ...(required?.includes(input.path) && { required: true }),
      ...(only && { prominent: true, hidden: rank(input) < 0 }),
      ...(isFixed(input) && { hidden: true }),
    }))
    .sort((a, b) => rank(a) - rank(b));
}
