// Shared by the activity, block and record pages.
import type { Shape } from "circula";
import { to } from "../../address.ts";
import { count } from "../../amount.ts";
import { Badge } from "../../components/Badge.tsx";
import { Button } from "../../components/Button.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import type { Column } from "../../components/Table.tsx";
import { recordTypeLabel } from "../../ledger/labels/labels.ts";
import { words } from "./words.ts";

type Event = Shape<"Event">;

export const BlockLink = ({ height }: { height: string }) => (
  <a href={to("block", height)}>{count(height)}</a>
);
export const ActivityLink = () => <a href={to("activity")}>{words().pages.activity}</a>;

const outcomeText = (outcome: number) => (outcome === 0 ? words().executed : words().refused);

export const Outcome = ({ of }: { of: number }) => (
  <Badge tone={of === 0 ? "valid" : "down"}>{outcomeText(of)}</Badge>
);

export function NotFound({ title }: { title: string }) {
  return (
    <PageHeader title={title} actions={<Button href={to("activity")}>{words().pages.activity}</Button>}>
      {words().notFoundWhy}
    </PageHeader>
  );
}

export function entryColumns(): Column<Event>[] {
  const say = words();
  const label = (event: Event) =>
    event.kind === "record" ? recordTypeLabel(event.type_name ?? String(event.type)) : say[event.kind];
  const link = (event: Event) => {
    if (event.kind !== "record") return label(event);
    // The id of a refused record can be unindexed, or lead to another attempt.
    const attempt = event.outcome === 0 ? [] : [{ entry: event.index }];
    return <a href={to("record", event.record, ...attempt)}>{label(event)}</a>;
  };
  return [
    { title: say.type, show: link, text: label },
    {
      title: say.outcome,
      show: (event) => (event.kind === "record" ? <Outcome of={event.outcome} /> : say.automatic),
      text: (event) => (event.kind === "record" ? outcomeText(event.outcome) : ""),
    },
  ];
}
