import {
  type StoryEvent,
  type StoryPart,
  type StoryRow,
  storyLabel,
  storyRows,
  type TitleStory,
} from "circula/internal";
import type { ComponentChildren } from "preact";
import { CurrentName, currentNameText } from "../components/CurrentName.tsx";
import { Facts } from "../components/Facts.tsx";
import { Id } from "../components/Id.tsx";
import { type Column, Table } from "../components/Table.tsx";
import { UserText } from "../components/UserText.tsx";
import { inBothLanguages, language } from "../language.ts";
import { listed } from "../listed.ts";
import { isoDay, shortDay } from "../time.ts";

const words = inBothLanguages(
  { date: "Date", event: "Event", particulars: "Particulars" },
  { date: "日期", event: "事件", particulars: "摘要" },
);

interface Props {
  readonly story: TitleStory;
  readonly events: readonly StoryEvent[];
  readonly caption: string;
  readonly file?: string;
  /** Returns the address of an organisation, object or record. Without it, nothing is a link. */
  readonly addressOf?: (id: string) => string | undefined;
  /** Appears below an event's particulars. */
  readonly actions?: (event: StoryEvent) => ComponentChildren;
}

/** A title's events, with the rows and labels of its extract. */
export function StoryTable({ story, events, caption, file, addressOf, actions }: Props) {
  const say = words();
  const rowsOf = ({ facts, entry }: StoryEvent) => storyRows(story, facts, language(), entry);
  const labelOf = ({ kind }: StoryEvent) => storyLabel(language(), "events", kind);
  const shown = ({ text, quoted, code, party, share }: StoryPart) => {
    const href = addressOf?.(code ?? party?.id ?? "");
    if (code) return <Id value={code} {...(href && { href })} />;
    if (!party) return quoted ? <UserText text={quoted} /> : text;
    return [
      <UserText text={party.name || party.id} most={80} {...(href && { href })} />,
      <CurrentName of={party.now} />,
      share && ` ${share}`,
    ];
  };
  const columns: Column<StoryEvent>[] = [
    { title: say.date, show: ({ timeMs }) => shortDay(timeMs), csv: ({ timeMs }) => isoDay(timeMs) },
    {
      title: say.event,
      show: (event) => [<div>{labelOf(event)}</div>, event.id && shown({ code: event.id })],
      csv: (event) => `${labelOf(event)} ${event.id}`.trim(),
    },
    {
      title: say.particulars,
      show: (event) => [
        <Facts
          rows={rowsOf(event).map(({ fact, label, parts }) => [
            label,
            listed(parts.map((part) => (isDigest(fact) ? <Id value={part.code ?? ""} /> : shown(part)))),
          ])}
        />,
        actions?.(event),
      ],
      csv: (event) => rowsOf(event).map(rowText).join("; "),
    },
  ];
  return <Table caption={caption} columns={columns} rows={events} file={file} />;
}

/** A digest looks like a record's id, but has no page. */
const isDigest = (fact: StoryRow["fact"]) => fact === "document" || fact === "data";

function rowText({ label, parts }: StoryRow): string {
  const texts = parts.map(
    ({ text, quoted, code, party, share = "" }) =>
      text ?? quoted ?? code ?? `${party?.name || party?.id}${currentNameText(party?.now)} ${share}`.trim(),
  );
  return `${label}: ${texts.join(", ")}`;
}
