import { to } from "../../address.ts";
import { count } from "../../amount.ts";
import { ask } from "../../api.ts";
import type { Status } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Badge } from "../../components/Badge.tsx";
import { Button } from "../../components/Button.tsx";
import { Figure, Figures } from "../../components/Figure.tsx";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { isRegulator } from "../../ledger/access.ts";
import { loadTasks } from "../../ledger/deal/next.ts";
import { loadDuties } from "../../ledger/security/duties.ts";
import { useLoaded } from "../../loaded.ts";
import { OpenTable } from "../../oversight/OpenTable.tsx";
import { OrderTable } from "../../oversight/OrderTable.tsx";
import { openCases } from "../../oversight/open_cases.ts";
import { isActive, loadOrders } from "../../oversight/orders.ts";
import { QueueBanners } from "../../tasks/QueueBanners.tsx";
import { RecoveryWarnings } from "../../tasks/RecoveryWarnings.tsx";
import { tasksIn } from "../../tasks/task.ts";
import { useToDo } from "../../tasks/to_do.tsx";
import { Audit } from "./Audit.tsx";
import { ExtractSearch } from "./ExtractSearch.tsx";
import { words } from "./words.ts";

const rowsShown = 5;

/** The home page of regulators and auditors. */
export default membersOnly(({ who }) => {
  const loaded = useLoaded(
    (signal) =>
      Promise.all([
        openCases(who, signal),
        loadOrders(signal),
        loadTasks({ kind: "key" }, signal),
        ask<Status>("/v1/status", { signal }),
      ]),
    [who.oid],
  );
  const duties = useLoaded((signal) => loadDuties(["overdue"], signal), []).value;
  const queue = useToDo(who).value;
  const say = words();
  return (
    <Answer of={loaded}>
      {([cases, orders, keys, status]) => {
        const overdue = cases.filter(({ next }) => next.overdue).length;
        return (
          <>
            <PageHeader
              title={say.title}
              at={status.ledger_time_ms}
              actions={
                <Button kind="primary" href={to("case")}>
                  {say.findCase}
                </Button>
              }
            />
            <RecoveryWarnings tasks={tasksIn(keys, who.oid)} hasLink={isRegulator(who)} />
            {queue && <QueueBanners queue={queue} who={who} />}
            <Figures>
              <Figure
                label={say.pages.tasks}
                value={queue ? count(queue.toDo.length) : "—"}
                href={to("tasks")}
              />
              <Figure label={say.openCases} value={count(cases.length)} href={to("case")}>
                {overdue > 0 && <Badge tone="overdue">{say.lateCases(overdue)}</Badge>}
              </Figure>
              <Figure
                label={say.overdue}
                value={duties ? count(duties.length) : "—"}
                href={to("security", { tab: "overdue" })}
              />
              <Figure
                label={say.activeFreezes}
                value={count(orders.filter(isActive).length)}
                href={to("regulatory-orders")}
              />
            </Figures>
            <ExtractSearch nowMs={Number(status.ledger_time_ms)} />
            <OpenTable caption={say.openCases} cases={cases} pageSize={rowsShown} />
            <OrderTable orders={orders} who={who} activeOnly pageSize={rowsShown} />
            <Audit status={status} />
          </>
        );
      }}
    </Answer>
  );
});
