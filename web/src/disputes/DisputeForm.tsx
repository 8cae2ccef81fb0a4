import type { Shape } from "circula";
import { to } from "../address.ts";
import { money } from "../amount.ts";
import { Button } from "../components/Button.tsx";
import type { NewRecord } from "../draft/new_record.ts";
import type { RecordFormProps } from "../forms/FormFlow.tsx";
import type { Values } from "../forms/model.ts";
import { RecordForm } from "../forms/RecordForm.tsx";
import type { Milestone } from "../ledger/deal/contract.ts";
import { lastValid } from "../time.ts";
import { occasionField } from "./dispute.tsx";
import { words } from "./words.ts";

export const disputeActions = ["open", "reply", "withdraw", "agree", "rule"] as const;
export type DisputeAction = (typeof disputeActions)[number];

interface Props {
  readonly action: DisputeAction;
  readonly contract: { readonly id: string; readonly buyer: string; readonly currency: string };
  readonly milestone: Milestone & { readonly number: number };
  /** The id of the milestone's open dispute. */
  readonly dispute: string | undefined;
  /** A recall, or an asset whose consent was withdrawn, that reopens the dispute window. */
  readonly occasion: string | null;
  readonly by: string;
}

export const canReject = ({ status, trigger }: Milestone) => status === "delivered" && trigger !== "usage";

/** The evidence also serves as the findings of the rejection. */
function withRejection(record: NewRecord, values: Values): NewRecord[] {
  const { contract = "", milestone = 0, evidence = {} } = (record.fields as Shape<"Dispute">).open ?? {};
  const fields = { contract, milestone, findings: evidence, reject: {} };
  return values["open.reject"] ? [{ body: "Acceptance", fields }, record] : [record];
}

/** One step of a dispute. It ends on the deal's page. */
export function DisputeForm({ action, contract, milestone, dispute = "", occasion, by }: Props) {
  const say = words();
  const paths = (...names: string[]) => names.map((name) => `${action}.${name}`);
  const about = { [`${action}.contract`]: contract.id, [`${action}.milestone`]: String(milestone.number) };
  const ofDispute = { [`${action}.dispute`]: dispute };
  const rejects = by === contract.buyer && canReject(milestone);
  const forms: Record<DisputeAction, Partial<RecordFormProps>> = {
    open: {
      fixed: { ...about, ...(occasion && { [`open.${occasionField(occasion)}`]: occasion }) },
      only: paths("ground", "price_minor", "evidence", ...(rejects ? ["reject"] : [])),
      initial: { "open.reject": rejects },
      transform: withRejection,
    },
    reply: { fixed: ofDispute, only: paths("evidence") },
    withdraw: { fixed: ofDispute, only: [] },
    agree: { fixed: about, only: paths("price_minor", "end_licence", "document") },
    rule: { fixed: ofDispute, only: paths("price_minor", "end_licence", "document") },
  };
  const deal = to("deal", contract.id);
  return (
    <RecordForm
      kind={`dispute ${action}`}
      by={by}
      currency={contract.currency}
      title={`${say[action]} · ${say.milestone(milestone.number, money(milestone.amount_minor, contract.currency))}`}
      hints={rejects ? { "open.reject": say.rejectWhy(lastValid(milestone.accept_until_s)) } : {}}
      actions={<Button href={deal}>{say.cancel}</Button>}
      onAccepted={() => location.replace(deal)}
      {...forms[action]}
    />
  );
}
