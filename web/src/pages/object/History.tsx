import { effectTypes } from "circula";
import { useState } from "preact/hooks";
import { to } from "../../address.ts";
import { ask } from "../../api.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { Disclosure, Section } from "../../components/Layout.tsx";
import { Timeline } from "../../components/Timeline.tsx";
import type { HistoryRow } from "../../ledger/history.ts";
import { effectName, LinkedFields } from "../../ledger/LinkedFields.tsx";
import { useLoaded } from "../../loaded.ts";
import { words } from "./words.ts";

type Row = HistoryRow & { readonly name: string; readonly height: string; readonly source: string };

/** A subject's changes, newest first. */
export function History({ subject, currency }: { subject: string; currency: string | undefined }) {
  const [[path = "", ...newer], setPaths] = useState<string[]>([
    `/v1/history/${subject}?order=desc&limit=10`,
  ]);
  const page = useLoaded((signal) => ask<{ rows: Row[]; next?: string }>(path, { signal }), [path]);
  const next = page.value?.next;
  const say = words();
  const event = (row: Row) => ({
    title: <a href={row.record ? to("record", row.record) : to("block", row.height)}>{effectName(row)}</a>,
    at: row.time_ms,
    detail: (
      <>
        {!row.record && (row.source === "due" ? say.deadline : say.genesis)}
        {Object.keys(row.fields ?? {}).length > 0 && (
          <Disclosure title={say.details}>
            <LinkedFields type={effectTypes[row.type]} view={row.fields} currency={currency} withHashes />
          </Disclosure>
        )}
      </>
    ),
  });
  return (
    <Section title={say.history}>
      <Answer of={page} isPart>
        {({ rows }) => <Timeline events={rows.map(event)} />}
      </Answer>
      {(next || newer.length > 0) && (
        <div class="actions">
          <Button disabled={newer.length === 0} onClick={() => setPaths(newer)}>
            {say.newer}
          </Button>
          <Button disabled={!next} onClick={() => next && setPaths([next, path, ...newer])}>
            {say.older}
          </Button>
        </div>
      )}
    </Section>
  );
}
