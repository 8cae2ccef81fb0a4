import { type LedgerRecord, toHex } from "circula";
import { parseObjectId } from "circula/internal";
import type { ComponentChildren } from "preact";
import { Banner } from "../../components/Banner.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Id } from "../../components/Id.tsx";
import { Disclosure } from "../../components/Layout.tsx";
import { Fields } from "../../ledger/Fields.tsx";
import { createdBy } from "../created.ts";
import { currencyIn, nameIn, type ProvenState } from "./proven.ts";
import { Summary, valuesOf } from "./Summary.tsx";
import { words } from "./words.ts";

interface Props {
  readonly records: readonly LedgerRecord[];
  readonly state: ProvenState;
  /** Content below a record's summary, such as its outcome. */
  readonly noteAt?: (index: number) => ComponentChildren;
}

/** The details show the ids that are signed. */
const noNames = { nameOf: () => undefined };

export const isReadable = (records: readonly LedgerRecord[]) => records.every(({ body }) => body);

/** Records decoded from their bytes. The list is never paged, because a signature covers all of it. */
export function Records({ records, state, noteAt }: Props) {
  const say = words();
  const List = records.length > 1 ? "ol" : "div";
  const Item = records.length > 1 ? "li" : "div";
  return (
    <>
      <List class="records">
        {records.map((record, index) => (
          <Item key={toHex(record.id)} class="stack">
            <Summary record={record} state={state} />
            {noteAt?.(index)}
          </Item>
        ))}
      </List>
      {!isReadable(records) && <Banner tone="down">{say.unreadable}</Banner>}
      {hasUnprovenName(records, state) && <Banner tone="warning">{say.unprovenNames}</Banner>}
      <Disclosure title={say.details}>
        <List class="records">
          {records.map((record) => (
            <Item key={toHex(record.id)}>
              <Details record={record} state={state} />
            </Item>
          ))}
        </List>
      </Disclosure>
    </>
  );
}

function Details({ record, state }: { record: LedgerRecord; state: ProvenState }) {
  const say = words();
  const { id, name, fields, bodyType, body } = record;
  const about = valuesOf({ record, state }).find(({ kind }) => kind === "object");
  const currency = about && currencyIn(state, about.value);
  const reviewed = fields.expects
    .map(({ subject }) => /^reviewed\/([0-9a-f]{64})$/.exec(new TextDecoder().decode(subject))?.[1])
    .find(Boolean);
  return (
    <>
      <Facts
        rows={[
          [say.recordType, `${name ?? fields.type}/${fields.version}`],
          [say.recordId, <Id value={toHex(id)} />],
          [say.reviewed, reviewed && [<Id value={reviewed} />, <div class="quiet">{say.reviewedHint}</div>]],
        ]}
      />
      {bodyType && body && <Fields type={bodyType} fields={body} names={noNames} currency={currency} />}
    </>
  );
}

function hasUnprovenName(records: readonly LedgerRecord[], state: ProvenState): boolean {
  const created = new Set(records.map((record) => toHex(createdBy(record))));
  const hasName = (id: string) => /^(as|pd|ls|or|ct)-/.test(id) && !created.has(toHex(parseObjectId(id).id));
  return records
    .flatMap((record) => valuesOf({ record, state }))
    .some(
      ({ kind, value }) =>
        (kind === "organisation" || (kind === "object" && hasName(value))) && !nameIn(state, value),
    );
}
