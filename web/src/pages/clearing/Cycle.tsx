import { to } from "../../address.ts";
import type { Subject } from "../../api_types.ts";
import { type Cycle, paymentsOf } from "../../clearing/load.ts";
import { Payments, statusAt } from "../../clearing/Payments.tsx";
import { words } from "../../clearing/words.ts";
import { Answer } from "../../components/Answer.tsx";
import { Badge } from "../../components/Badge.tsx";
import { Facts } from "../../components/Facts.tsx";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { ledgerTime, readSubject } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import { SubjectProof } from "../../proof/Proof.tsx";
import { moment } from "../../time.ts";

const load = (id: string, signal: AbortSignal) =>
  Promise.all([readSubject<Cycle["fields"]>(`cycle/${encodeURIComponent(id)}`, signal), ledgerTime(signal)]);

export default membersOnly(({ path: [id = ""] }) => {
  const loaded = useLoaded((signal) => load(id, signal), [id]);
  return <Answer of={loaded}>{([cycle, nowMs]) => <Details cycle={cycle} nowMs={nowMs} />}</Answer>;
});

function Details({ cycle, nowMs }: { cycle: Subject<Cycle["fields"]>; nowMs: number }) {
  const say = words();
  const { currency, cut_at_s, cut_by } = cycle.fields;
  const payments = paymentsOf(cycle);
  const isComplete = payments.every((payment) => statusAt(payment, nowMs) === "complete");
  return (
    <>
      <PageHeader
        context={<a href={to("clearing", { currency })}>{say.pages.clearing}</a>}
        title={say.cycle}
        status={
          <Badge tone={isComplete ? "valid" : "pending"}>
            {isComplete ? say.statuses.complete : say.open}
          </Badge>
        }
        proof={<SubjectProof of={cycle} covers={say.coversCycle} />}
      />
      <Facts
        rows={[
          [say.cutOn, moment(`${cut_at_s}000`)],
          [say.cutBy, <Organisation oid={cut_by} />],
        ]}
      />
      <Payments payments={payments} currency={currency} atMs={nowMs} file={cycle.id} />
    </>
  );
}
