import { ObjectActions } from "../../actions/ObjectActions.tsx";
import type { Action } from "../../actions/offers.ts";
import { to } from "../../address.ts";
import { figure, money } from "../../amount.ts";
import { Button } from "../../components/Button.tsx";
import { type Column, csvRows, Table } from "../../components/Table.tsx";
import { DealStatus, NextTask } from "../../deals/status.tsx";
import { words } from "../../deals/words.ts";
import { occasionField } from "../../disputes/dispute.tsx";
import { words as disputeWords } from "../../disputes/words.ts";
import { csvText } from "../../download.ts";
import { anyDocument } from "../../draft/new_record.ts";
import { amountColumn, textColumn } from "../../ledger/columns.tsx";
import { type Milestone, monthOf } from "../../ledger/deal/contract.ts";
import { disputeAbout } from "../../ledger/deal/disputed.ts";
import { isSubscription, periodEnd } from "../../ledger/deal/subscription.ts";
import { words as dealWords } from "../../ledger/deal/words.ts";
import { words as meteringWords } from "../../ledger/metering/words.ts";
import { loadDuties } from "../../ledger/security/duties.ts";
import { useLoaded } from "../../loaded.ts";
import { isoMoment, lastValid } from "../../time.ts";
import { type Deal, mayOpenSales } from "./load.ts";

type Row = Milestone & { readonly number: number };

/** Until the first delivery, the ledger does not show whether the seller publishes a folder. */
const subscribes = ({ unit, licence, metering, isFolder }: Deal) =>
  !metering && isSubscription(unit, licence?.fields.terms?.modes) && isFolder !== false;

function periodName({ number, due_s }: Row, { contract }: Deal): string {
  const say = dealWords().subscription;
  return number === 1 ? say.snapshot : say.updatesTo(lastValid(periodEnd(due_s, contract?.fields.cure_days)));
}

export function Milestones({ deal, reader }: { deal: Deal; reader: string }) {
  const { currency, total_minor } = deal.terms;
  const say = words();
  const disputeActions = useDisputeActions(deal, reader);
  const disputeOf = ({ number }: Row) => disputeAbout(deal.disputes ?? [], deal.contract?.id ?? "", number);
  const tasksOf = (row: Row) =>
    deal.tasks.filter(({ id, milestone }) => milestone === row.number || id === disputeOf(row)?.id);
  const columns: Column<Row>[] = [
    {
      ...textColumn<Row>(say.number, ({ number }) => String(number)),
      ...(subscribes(deal) && { title: say.milestone, show: (row: Row) => periodName(row, deal) }),
    },
    {
      title: deal.metering ? words().month : say.deliveryDue,
      show: (row) => (deal.metering ? monthOf(row) : row.due_s === "0" ? "—" : lastValid(row.due_s)),
      csv: ({ due_s }) => (due_s === "0" ? "" : isoMoment(Number(due_s) * 1000)),
    },
    {
      title: say.status,
      show: (row) => [
        <DealStatus of={deal.contract?.deal?.milestones[row.number - 1]?.standing ?? row.status} />,
        <Settlement of={row} hasSplit={mayOpenSales(deal, reader)} currency={currency} />,
      ],
      csv: ({ status }) => status,
    },
    {
      title: say.next,
      show: (row) => (
        <>
          {deal.metering && row.status === "delivering" && tasksOf(row).length === 0 ? (
            say.countsAfterMonth
          ) : (
            <NextTask of={tasksOf(row)} reader={reader} />
          )}
          <div>
            <ObjectActions
              key={`${deal.contract?.version} ${row.status}`}
              by={reader}
              main={disputeActions(row.number)}
            />
          </div>
        </>
      ),
    },
    amountColumn(deal.metering ? meteringWords().budget : say.amount, (row) => row.amount_minor, currency),
  ];
  const rows = deal.milestones.map((milestone, index) => ({ ...milestone, number: index + 1 }));
  const total = [say.total, "", "", "", figure(total_minor, currency)];
  return (
    <Table
      caption={rows.length > 1 ? say.milestones : say.deliveryAndPayment}
      columns={rows.length > 1 ? columns : columns.slice(1)}
      csv={() => csvText(csvRows(columns, rows))}
      rows={rows}
      file="deal-parts"
      {...(rows.length > 1 && { total })}
    />
  );
}

/** The ways in which the reader might open a dispute about a milestone. */
function useDisputeActions({ contract, disputes, terms }: Deal, reader: string) {
  const isSide = disputes && [terms.buyer, terms.seller].includes(reader) && terms.total_minor !== "0";
  // A recall or a withdrawal of consent reopens the buyer's window. Each obliges it to erase the data.
  const duties = useLoaded(
    async (signal) =>
      isSide && terms.buyer === reader ? loadDuties(["open", "overdue", "done", "late"], signal) : [],
    [],
  ).value;
  const id = contract?.id ?? "";
  const occasion = duties?.findLast(
    (duty) => duty.id === id.replace("ct-", "lc-") && duty.occasion,
  )?.occasion;
  return (milestone: number): Action[] =>
    (isSide ? [...(occasion ? [occasion] : []), ""] : []).map((cause) => {
      const open = { contract: id, milestone, ground: "other", evidence: anyDocument } as const;
      return {
        kind: "dispute open",
        label: disputeWords().open,
        style: "link",
        href: to("deal", id, "open", String(milestone), ...(cause ? [{ occasion: cause }] : [])),
        record: {
          body: "Dispute",
          fields: { open: { ...open, ...(cause && { [occasionField(cause)]: cause }) } },
        },
      };
    });
}

function Settlement({ of, currency, hasSplit }: { of: Milestone; currency: string; hasSplit: boolean }) {
  const { event, trade_certificate, settled_minor, amount_minor } = of;
  const say = words();
  return (
    <>
      {event && settled_minor !== amount_minor && say.partlySettled(money(settled_minor, currency))}
      {event && hasSplit && (
        <div>
          <Button kind="link" href={to("sale", event)}>
            {say.split}
          </Button>
        </div>
      )}
      {trade_certificate && (
        <Button kind="link" href={to("certificate", trade_certificate)}>
          {say.tradeCertificate}
        </Button>
      )}
    </>
  );
}
