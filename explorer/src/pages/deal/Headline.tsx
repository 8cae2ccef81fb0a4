import type { ComponentChildren } from "preact";
import { money } from "../../amount.ts";
import { NextStep } from "../../ledger/deal/NextStep.tsx";
import type { Next } from "../../ledger/deal/next.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { day } from "../../time.ts";
import type { Deal } from "./load.ts";
import { words } from "./words.ts";

interface Props {
  readonly deal: Deal;
  /** Who is signed in. */
  readonly reader: string;
}

/** How far the deal is, and who acts next. */
export function Headline({ deal, reader }: Props) {
  const { contract, order } = deal;
  const [first] = deal.tasks;
  const say = words();
  if (!first) return <>{endOf(deal)}</>;
  const next = <NextStep next={first} reader={reader} />;
  if (!contract) {
    const { status, buyer = "", seller = "" } = order?.fields ?? {};
    const since = status === "open" ? say.ordered(name(buyer)) : say.orderAccepted(name(seller));
    return <>{say.sentence(since, next)}</>;
  }
  const parts = contract.fields.milestones.length;
  return (
    <>
      {parts > 1 && say.part(first.milestone ?? 1, parts)}
      {say.sentence(sinceOf(first, deal), next)}
    </>
  );
}

const name = (oid: string) => <Organisation oid={oid} />;

/** What has brought the milestone to where it is. */
function sinceOf(next: Next, { contract, milestones }: Deal): ComponentChildren {
  const say = words();
  const { seller = "", buyer = "" } = contract?.fields ?? {};
  const milestone = milestones[(next.milestone ?? 0) - 1];
  switch (next.action) {
    case "deliver":
      return milestone?.status === "funded" ? say.funded(name(buyer)) : say.signed;
    case "finish":
      return say.delivering(name(seller));
    case "resume":
      return say.suspended(name(seller));
    case "deliver_again":
      return say.rejected(name(buyer));
    case "end":
      return say.notCured(name(seller));
    case "accept":
      return say.delivered(name(seller));
    case "settle":
      return milestone?.deemed ? say.deemed : say.accepted(name(buyer));
    case "report":
      return say.reported;
    default:
      return say.signed;
  }
}

function endOf({ contract, order, histories }: Deal): ComponentChildren {
  const say = words();
  if (!contract) {
    const status = order?.fields.status;
    return say.ended[status === "rejected" || status === "cancelled" ? status : "expired"];
  }
  const { milestones, currency, status } = contract.fields;
  const lastMs = histories.at(-1)?.rows.at(-1)?.time_ms ?? "0";
  const settled = milestones.reduce((sum, { settled_minor }) => sum + BigInt(settled_minor), 0n);
  if (settled > 0n) return say.settled(money(settled, currency), day(lastMs));
  return status === "terminated" ? say.terminated(day(lastMs)) : say.closed(day(lastMs));
}
