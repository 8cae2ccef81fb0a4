import { to } from "../address.ts";
import { ApiProblem, ask } from "../api.ts";
import type { Who } from "../api_types.ts";
import { Badge } from "../components/Badge.tsx";
import { Section } from "../components/Layout.tsx";
import { Timeline } from "../components/Timeline.tsx";
import { ownAccounts } from "../funds/load.ts";
import { newKeys } from "../identity/keys.ts";
import { isCurrent, organisationKeys } from "../identity/registered.ts";
import { subjectFields } from "../ledger/queries.ts";
import { useLoaded } from "../loaded.ts";
import { memberLinks } from "../navigation.ts";
import { askPortal, portalFor } from "../portal/client.ts";
import { words } from "./first_step_words.ts";

type Step = readonly [name: keyof ReturnType<typeof words>["steps"], href: string, isDone: boolean];

/** Empty unless an exchange has admitted the organisation, and it has not traded yet. */
async function loadSteps(who: Who, signal: AbortSignal): Promise<Step[]> {
  const { oid } = who;
  const exchange = (await subjectFields<{ admitted_by: string }>(`org/${oid}`, signal))?.admitted_by;
  if (!exchange) return [];
  const trade = `/v1/related?to=org%2F${oid}&kind=order,listing,agreement&limit=1`;
  if ((await ask<{ subjects: object[] }>(trade, { signal })).subjects.length > 0) return [];
  const [keys, accounts, hasNotices] = await Promise.all([
    organisationKeys(oid, signal),
    ownAccounts(oid, signal),
    noticesAreOn(exchange, signal),
  ]);
  const hasKeys = ["cdo", "finance"].every((usage) =>
    keys.some((key) => key.usage === usage && isCurrent(key)),
  );
  const steps: Step[] = [
    ["keys", newKeys(oid).length > 0 ? to("join", { for: "setup" }) : to("settings"), hasKeys],
  ];
  if (hasNotices !== undefined) steps.push(["notices", to("settings", "notices"), hasNotices]);
  if (who.kinds.includes("buyer")) {
    const hasFunds = accounts.some(({ kind }) => kind === "avail");
    steps.push(["funds", to("balance", { add: "1" }), hasFunds], ["order", to("catalogue"), false]);
  }
  if (memberLinks(who).includes("products")) steps.push(["sell", to("sell"), false]);
  return steps;
}

/** Undefined if no portal can send notices. */
async function noticesAreOn(exchange: string, signal: AbortSignal): Promise<boolean | undefined> {
  const portal = await portalFor(exchange);
  if (!portal?.channels.length) return undefined;
  try {
    return (
      (await askPortal<{ channels: object[] }>(portal, "/v1/preferences", { signal })).channels.length > 0
    );
  } catch (fault) {
    if (fault instanceof ApiProblem) return undefined;
    throw fault;
  }
}

/** A new member's checklist, for its home page. */
export function FirstSteps({ who }: { who: Who }) {
  const say = words();
  const { value: steps = [] } = useLoaded((signal) => loadSteps(who, signal), [who.oid]);
  if (steps.every(([, , isDone]) => isDone)) return null;
  return (
    <Section title={say.title}>
      <Timeline
        events={steps.map(([name, href, isDone]) => ({
          title: [<a href={href}>{say.steps[name].title}</a>, " ", isDone && <Badge>{say.completed}</Badge>],
          detail: !isDone && say.steps[name].hint,
          tone: isDone ? "valid" : undefined,
        }))}
      />
    </Section>
  );
}
