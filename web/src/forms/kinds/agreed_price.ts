// The rules require a contract at its order's total. Another price is an amendment, which is drafted with the contract.
import type { Shape } from "circula";
import { money } from "../../amount.ts";
import type { NewRecord } from "../../draft/new_record.ts";
import { inProportion } from "../../ledger/deal/schedule.ts";
import { agreedTotal, knownAgreedTotal } from "../../messages/agreed_price.ts";
import { lookUp } from "../lookup.ts";
import { refuse } from "../read_text.ts";
import { words } from "../words.ts";

type Milestone = { readonly amount_minor?: string };

const amountOf = ({ amount_minor = "0" }: Milestone) => BigInt(amount_minor);

function scaled<Row extends Milestone>(rows: readonly Row[], total: bigint): Row[] {
  const amounts = inProportion(total, rows.map(amountOf));
  return rows.map((row, at) => ({ ...row, amount_minor: String(amounts[at]) }));
}

/** If the form's milestones total the agreed price, they become the amendment. */
export async function withAmendment(record: NewRecord): Promise<NewRecord> {
  const { sign } = record.fields as Shape<"Contract">;
  const { order = "", milestones = [], total_minor: entered = "0" } = sign ?? {};
  const { total_minor: ordered, currency = "" } = (await lookUp<Shape<"OrderState">>(order)) ?? {};
  if (!ordered || ordered === entered || milestones.some(({ trigger }) => trigger === "usage")) return record;
  const agreed = await agreedTotal(order);
  if (!agreed) return record;
  if (agreed !== BigInt(entered))
    refuse(words().notAgreed(money(entered, currency), money(agreed, currency)), "sign.milestones");
  return {
    ...record,
    body: "Contract",
    fields: { sign: { ...sign, milestones: scaled(milestones, BigInt(ordered)), total_minor: ordered } },
    followedBy: {
      body: "Contract",
      fields: (created) => ({ amend: { contract: created.at(-1) ?? "", milestones, total_minor: entered } }),
    },
  };
}

/** The contract's schedule. Milestones that can still change make up any difference from the agreed price. */
export async function agreedSchedule(id: string): Promise<object | undefined> {
  const contract = await lookUp<Shape<"ContractState">>(id);
  const agreed = contract?.order && (await knownAgreedTotal(contract.order));
  if (!agreed) return contract;
  const { milestones = [] } = contract;
  const open = milestones.filter(({ status }) => status === "signed");
  const rest = milestones.reduce((left, row) => (open.includes(row) ? left : left - amountOf(row)), agreed);
  if (open.length === 0 || rest < open.length) return contract;
  const changed = scaled(open, rest);
  return { ...contract, milestones: milestones.map((row) => changed[open.indexOf(row)] ?? row) };
}
