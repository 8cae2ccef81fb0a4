import { plainAmount } from "circula";
import { to } from "../../address.ts";
import { figure, money } from "../../amount.ts";
import { Id } from "../../components/Id.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import type { Contract, Milestone } from "../../ledger/deal/contract.ts";
import { NextStep } from "../../ledger/deal/NextStep.tsx";
import type { Next } from "../../ledger/deal/next.ts";
import { wordFor } from "../../ledger/words.ts";
import { isoMoment, lastMoment } from "../../time.ts";
import { words } from "./words.ts";

interface Props {
  readonly contract: Contract;
  readonly tasks: readonly Next[];
  /** Who is signed in. */
  readonly reader: string;
}

interface Row {
  readonly n: number;
  readonly milestone: Milestone;
}

/** The parts of a contract, each with its amount and what is next. */
export function Milestones({ contract, tasks, reader }: Props) {
  const say = words();
  const { currency, total_minor } = contract;
  const rows = contract.milestones.map((milestone, at) => ({ n: at + 1, milestone }));
  const dueOf = ({ milestone: { due_s } }: Row) => (due_s === "0" ? "—" : lastMoment(Number(due_s) * 1000));
  const columns: Column<Row>[] = [
    { title: say.number, show: ({ n }) => say.nth(n), csv: ({ n }) => String(n) },
    {
      title: say.dueBy,
      show: dueOf,
      csv: ({ milestone: { due_s } }) => (due_s === "0" ? "" : isoMoment(Number(due_s) * 1000)),
    },
    {
      title: say.state,
      show: (row) => <State of={row.milestone} currency={currency} />,
      csv: ({ milestone }) => milestone.status,
    },
    {
      title: say.next,
      show: ({ n }) => {
        const next = tasks.find(({ milestone }) => milestone === n);
        return next ? (
          <div>
            <NextStep next={next} reader={reader} isFirst />
          </div>
        ) : (
          "—"
        );
      },
    },
    {
      title: say.amount(currency),
      figures: true,
      show: ({ milestone }) => figure(milestone.amount_minor, currency),
      csv: ({ milestone }) => plainAmount(BigInt(milestone.amount_minor), currency),
    },
  ];
  const total = [say.total, "", "", "", figure(total_minor, currency)];
  return <Table caption={say.parts} columns={columns} rows={rows} total={total} file="deal-parts" />;
}

function State({ of: milestone, currency }: { of: Milestone; currency: string }) {
  const say = words();
  const { status, event, trade_certificate, settled_minor, amount_minor } = milestone;
  return (
    <div>
      {wordFor(say.states, status)}
      {event && settled_minor !== amount_minor && say.of(money(settled_minor, currency))}
      {event && (
        <div>
          <a href={to("sale", event)}>{say.howShared}</a>
        </div>
      )}
      {trade_certificate && (
        <div>
          {say.tradeCertificate} <Id value={trade_certificate} href={to("certificate", trade_certificate)} />
        </div>
      )}
    </div>
  );
}
