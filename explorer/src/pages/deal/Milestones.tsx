import { to } from "../../address.ts";
import { figure, money } from "../../amount.ts";
import { Button } from "../../components/Button.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { csvHeadings } from "../../csv/headings.ts";
import { amountColumn, textColumn } from "../../ledger/columns.tsx";
import type { Milestone } from "../../ledger/deal/contract.ts";
import { words as meteringWords } from "../../ledger/metering/words.ts";
import { isoMoment, lastValid, month } from "../../time.ts";
import { words as disputeWords } from "../disputes/words.ts";
import type { Deal } from "./load.ts";
import { mayOpenSales } from "./load.ts";
import { DealStatus, NextTask } from "./status.tsx";
import { words } from "./words.ts";

type Row = Milestone & { readonly number: number };

export function Milestones({ deal, reader }: { deal: Deal; reader: string }) {
  const { currency, total_minor } = deal.terms;
  const say = words();
  const columns: Column<Row>[] = [
    textColumn(say.number, ({ number }) => String(number)),
    {
      title: deal.metering ? meteringWords().month : say.deliveryDue,
      show: ({ due_s }) =>
        deal.metering ? month(isoMoment(`${due_s}000`).slice(0, 7)) : due_s === "0" ? "—" : lastValid(due_s),
      csv: ({ due_s }) => (due_s === "0" ? "" : isoMoment(Number(due_s) * 1000)),
    },
    {
      title: say.status,
      show: (row) => <Outcome of={row} hasSplit={mayOpenSales(deal, reader)} currency={currency} />,
      csv: ({ status }) => status,
    },
    {
      title: say.next,
      show: (row) => (
        <>
          <NextTask of={deal.tasks.filter(({ milestone }) => milestone === row.number)} reader={reader} />
          <OpenDispute of={row} deal={deal} reader={reader} />
        </>
      ),
    },
    amountColumn(say.amount, (row) => row.amount_minor, currency),
  ];
  const rows = deal.milestones.map((milestone, index) => ({ ...milestone, number: index + 1 }));
  const total = [say.total, "", "", "", figure(total_minor, currency)];
  return (
    <Table
      caption={say.milestones}
      columns={columns}
      rows={rows}
      headings={csvHeadings().milestones(currency)}
      file="deal-parts"
      {...(rows.length > 1 && { total })}
    />
  );
}

/** Also offered after the dispute window, which a recall can reopen. */
function OpenDispute({
  of: { number, status, amount_minor },
  deal,
  reader,
}: {
  of: Row;
  deal: Deal;
  reader: string;
}) {
  const { contract, disputes, terms } = deal;
  const hasMoney = amount_minor !== "0" && !["signed", "closed", "terminated"].includes(status);
  const isDisputed = disputes?.some(({ fields }) => fields.milestone === number && fields.status === "open");
  if (!contract || !disputes || !hasMoney || isDisputed || ![terms.buyer, terms.seller].includes(reader))
    return null;
  const values = { "open.contract": contract.id, "open.milestone": String(number) };
  return (
    <div>
      <Button kind="link" href={to("new", "dispute open", values)}>
        {disputeWords().open}
      </Button>
    </div>
  );
}

function Outcome({
  of: milestone,
  currency,
  hasSplit,
}: {
  of: Milestone;
  currency: string;
  hasSplit: boolean;
}) {
  const { status, event, trade_certificate, settled_minor, amount_minor } = milestone;
  const say = words();
  return (
    <>
      <DealStatus of={status} /> {event && settled_minor !== amount_minor && money(settled_minor, currency)}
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
