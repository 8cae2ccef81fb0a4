// The facts of entries and requests, for their pages and their task forms.
import type { ComponentChildren } from "preact";
import { Badge } from "../components/Badge.tsx";
import { ExternalLink } from "../components/ExternalLink.tsx";
import { UserText } from "../components/UserText.tsx";
import { CodeLabel } from "../ledger/CodeLabel.tsx";
import { AttributeBadge, type EntryContent, type EntryFields } from "../ledger/sharing/entry.tsx";
import { choiceTitle } from "../ledger/words.ts";
import { listed } from "../listed.ts";
import { lastValid } from "../time.ts";
import type { RequestFields } from "./stage.ts";
import { words } from "./words.ts";

type Row = readonly [string, ComponentChildren];

const text = (value: string | undefined) => value && <UserText text={value} most={1000} />;
const choice = (value = "unspecified") => value !== "unspecified" && choiceTitle(value);

/** Marks the fields that differ from `before`, including removed ones. */
export function contentRows(content: EntryContent, before = content): Row[] {
  const say = words();
  const values: Record<keyof typeof say.content, ComponentChildren> = {
    name: text(content.name),
    code: text(content.code),
    summary: text(content.summary),
    attribute: choice(content.attribute) && <AttributeBadge of={content.attribute} />,
    conditions: text(content.conditions),
    legal_basis: text(content.legal_basis),
    data_items: text(content.data_items?.join(" · ")),
    keywords: text(content.keywords?.join(" · ")),
    coverage: text(content.coverage),
    format: text(content.format),
    update_frequency: choice(content.update_frequency),
    modes: content.modes?.map(choiceTitle).join(" · "),
    grade: content.grade || undefined,
    personal_information: choice(content.personal_information),
    landing_page: content.landing_page && <ExternalLink url={content.landing_page} />,
  };
  return (Object.keys(values) as (keyof typeof values)[]).map((name) => [
    say.content[name],
    JSON.stringify(content[name]) === JSON.stringify(before[name])
      ? values[name]
      : [values[name] || "—", " ", <Badge tone="info">{say.changed}</Badge>],
  ]);
}

/** The revision that is in review or was returned. */
export function revisionRows({ content, proposed, review }: EntryFields): Row[] {
  const say = words();
  const rows: Row[] = proposed?.code
    ? contentRows(proposed, content?.code ? content : proposed)
    : [[say.actions.retire, say.retirement]];
  return [[say.returned, text(review?.reason)], ...rows];
}

export function termsRows(terms: RequestFields["terms"]): Row[] {
  const say = words();
  const { purposes = [], modes = [], to_s, retention_days = 0 } = terms ?? {};
  return [
    [say.purposes, listed(purposes.map((code) => <CodeLabel list="purposes" code={code} />))],
    [say.content.modes, modes.map(choiceTitle).join(" · ")],
    [say.validUntil, to_s && lastValid(to_s)],
    [say.erasureDeadline, retention_days > 0 ? say.withinDays(retention_days) : say.noErasure],
  ];
}

/** By default, shows the granted terms if there are any. */
export function requestRows(
  request: RequestFields,
  conditions: string | undefined,
  terms = request.terms?.purposes?.length ? request.terms : request.requested,
): Row[] {
  const say = words();
  const { attribute, scenario, reason, correction, extended_working_days: days = 0 } = request;
  return [
    [say.content.attribute, <AttributeBadge of={attribute} />],
    [say.content.conditions, text(conditions)],
    [say.scenario, text(scenario)],
    ...termsRows(terms),
    [say.extension, days > 0 && `${days} ${say.workingDays}`],
    [say.reason, text(reason)],
    [say.defect, text(correction?.defect)],
    [say.response, text(correction?.response)],
  ];
}
