import { to } from "../../address.ts";
import { count } from "../../amount.ts";
import { ask } from "../../api.ts";
import type { Status, Who } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Badge } from "../../components/Badge.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Figure, Figures } from "../../components/Figure.tsx";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { isRegulator } from "../../ledger/access.ts";
import type { TaskSubject } from "../../ledger/deal/next.ts";
import { loadTasks } from "../../ledger/deal/next.ts";
import { taskAddress } from "../../ledger/deal/task_address.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { useLoaded } from "../../loaded.ts";
import { moment } from "../../time.ts";
import { OpenTable } from "../case/OpenTable.tsx";
import { isOwn, openCases } from "../case/open.ts";
import { OrderTable } from "../regulatory-orders/OrderTable.tsx";
import { isActive, loadOrders } from "../regulatory-orders/orders.ts";
import { OverdueNotice, useOverdueDuties } from "../security/OverdueNotice.tsx";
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
  const duties = useOverdueDuties();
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
            {keys.map((key) => (
              <Recovery key={key.id} of={key} who={who} />
            ))}
            <OverdueNotice of={duties} />
            <Figures>
              <Figure label={say.openCases} value={count(cases.length)} href={to("case")} />
              <Figure label={say.overdue} value={count(overdue)} href={to("case")}>
                {overdue > 0 && <Badge tone="overdue">{say.followUp}</Badge>}
              </Figure>
              <Figure label={say.yours} value={count(cases.filter(isOwn).length)} href={to("tasks")} />
              <Figure
                label={say.freezes}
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

function Recovery({
  of: {
    id,
    recovery,
    tasks: [task],
  },
  who,
}: {
  of: TaskSubject<object>;
  who: Who;
}) {
  if (!recovery || !task) return null;
  const say = words();
  const review = isRegulator(who) && <Button href={taskAddress(id, task.action)}>{say.review}</Button>;
  return (
    <Banner tone="warning" title={say.recovery} actions={review}>
      <p>
        {say.recoveryText(
          <Organisation oid={recovery.exchange} />,
          <Organisation oid={recovery.institution} />,
          moment(task.due_ms ?? 0),
        )}
      </p>
    </Banner>
  );
}
