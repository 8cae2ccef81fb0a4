import type { Shape } from "circula";
import { to } from "../address.ts";
import type { Who } from "../api_types.ts";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { lazy } from "../components/lazy.tsx";
import { Organisation } from "../ledger/NameLinks.tsx";
import { subjectFields } from "../ledger/queries.ts";
import { useLoaded } from "../loaded.ts";
import { memberLinks } from "../navigation.ts";
import { lastMoment } from "../time.ts";
import { actionName, Deadline } from "./columns.tsx";
import { type Queue, workAddress } from "./task.ts";
import { words } from "./words.ts";

const BuyerBanners = lazy(() => import("../deals/BuyerBanners.tsx"), { isQuiet: true });

/** A grace period, the reader's suspension at an exchange and announced seizures, which no count of tasks includes. */
export function QueueBanners({ queue: { tasks, nowMs }, who }: { queue: Queue; who: Who }) {
  const reader = who.oid;
  const say = words();
  const { value: [outage, member] = [] } = useLoaded(
    (signal) =>
      Promise.all([
        subjectFields<Shape<"Outage">>("config/outage", signal),
        subjectFields<Shape<"OrgState">>(`org/${reader}`, signal),
      ]),
    [reader],
    { everyMs: 60_000 },
  );
  const graceMs = Number(outage?.grace_until_s ?? 0) * 1000;
  const details = (href: string) => <Button href={href}>{say.details}</Button>;
  return (
    <>
      {memberLinks(who).includes("purchases") && <BuyerBanners oid={reader} />}
      {nowMs < graceMs && (
        <Banner tone="info" actions={details(to("object", "config", "outage"))}>
          <p>{say.grace(lastMoment(graceMs))}</p>
        </Banner>
      )}
      {member?.suspending_exchange && (
        <Banner tone="warning" actions={details(to("organisation", reader))}>
          <p>{say.suspendedAt(<Organisation oid={member.suspending_exchange} />)}</p>
        </Banner>
      )}
      {tasks
        .filter(({ kind }) => kind === "seizure")
        .map((task) => (
          <Banner
            key={task.id}
            tone="warning"
            title={actionName(task.next.action)}
            actions={details(workAddress(task))}
          >
            <Deadline task={task} />
          </Banner>
        ))}
    </>
  );
}
