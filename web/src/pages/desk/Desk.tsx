import { to } from "../../address.ts";
import { count } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Badge } from "../../components/Badge.tsx";
import { Button } from "../../components/Button.tsx";
import { Figure, Figures } from "../../components/Figure.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { loadOpenOrders } from "../../deals/lists.ts";
import { stageOf } from "../../deals/Progress.tsx";
import { isInProgress, NextTask } from "../../deals/status.tsx";
import { dealColumn, statusColumn } from "../../deals/tables.tsx";
import { words as dealWords } from "../../deals/words.ts";
import { amountColumn, countColumn, organisationColumn } from "../../ledger/columns.tsx";
import { daysWaited } from "../../ledger/deal/Wait.tsx";
import { ledgerTime } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import { exchangesOnly } from "../../month_end/exchanges_only.tsx";
import { words } from "./words.ts";

type Row = Awaited<ReturnType<typeof loadDesk>>[number];

async function loadDesk(exchange: string, signal: AbortSignal) {
  const [{ sales }, nowMs] = await Promise.all([loadOpenOrders(exchange, signal), ledgerTime(signal)]);
  return sales
    .filter((row) => row.exchange === exchange && isInProgress(row.status))
    .map((row) => {
      const duties = row.tasks.filter(({ optional, upcoming }) => !optional && !upcoming);
      const days = duties[0] ? daysWaited(duties[0], nowMs) : 0;
      return { ...row, stage: stageOf(row.status) ?? "disputed", days, duties };
    })
    .sort((a, b) => b.days - a.days || Number(a.updatedMs) - Number(b.updatedMs));
}

export default exchangesOnly(function Desk({ who, query }) {
  const say = words();
  const loaded = useLoaded((signal) => loadDesk(who.oid, signal), [who.oid], { everyMs: 30_000 });
  const stages = Object.entries({ ...dealWords().stages, disputed: dealWords().statuses.disputed });
  const [chosen, title = say.inProgress] = stages.find(([stage]) => stage === query.get("stage")) ?? [];
  const columns: Column<Row>[] = [
    dealColumn(),
    { ...organisationColumn<Row>(say.seller, (row) => row.seller), isMinor: true },
    { ...organisationColumn<Row>(say.buyer, (row) => row.buyer), isMinor: true },
    statusColumn(),
    {
      ...organisationColumn<Row>(say.waitingFor, ({ duties }) => duties[0]?.actors[0]),
      show: ({ duties }) => <NextTask of={duties} reader={who.oid} />,
    },
    countColumn(say.daysWaiting, (row) => row.days),
    amountColumn(say.total, (row) => row.total_minor),
  ];
  return (
    <>
      <PageHeader title={say.pages.desk}>{say.summary}</PageHeader>
      <Answer of={loaded} isPart>
        {(rows) => (
          <>
            <Figures>
              {stages.map(([stage, label]) => (
                <Stage
                  key={stage}
                  label={label}
                  href={to("desk", { stage })}
                  rows={rows.filter((row) => row.stage === stage)}
                />
              ))}
            </Figures>
            <Table
              caption={title}
              columns={columns}
              rows={rows.filter(({ stage }) => !chosen || stage === chosen)}
              file="order-desk"
              empty={say.empty}
              actions={chosen && <Button href={to("desk")}>{say.showAll}</Button>}
            />
          </>
        )}
      </Answer>
    </>
  );
});

function Stage({ label, href, rows }: { label: string; href: string; rows: readonly Row[] }) {
  const say = words();
  const [oldest] = rows;
  const late = rows.filter(({ duties }) => duties.some(({ overdue }) => overdue)).length;
  if (!oldest) return null;
  return (
    <Figure label={label} value={count(rows.length)} href={href}>
      {say.oldest(oldest.days)} {late > 0 && <Badge tone="overdue">{say.late(late)}</Badge>}
    </Figure>
  );
}
