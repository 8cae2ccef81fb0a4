import { type LedgerRecord, recordSummary, type SummaryLine, type SummaryValue } from "circula";
import { isOrganisationCode, parseTime } from "circula/internal";
import { UserText } from "../../components/UserText.tsx";
import { language } from "../../language.ts";
import { orUndefined } from "../../or_undefined.ts";
import { day, moment } from "../../time.ts";
import { nameIn, type ProvenState } from "./proven.ts";
import { words } from "./words.ts";

interface Props {
  readonly record: LedgerRecord;
  readonly state: ProvenState;
}

const linesOf = ({ record, state }: Props) =>
  recordSummary(record, { state, language: language() }) ?? [[words().unknownRecord]];

export const valuesOf = (props: Props) =>
  linesOf(props)
    .flat()
    .filter((part) => typeof part !== "string");

/** The record's action, followed by its terms. */
export function Summary(props: Props) {
  const terms = linesOf(props)
    .slice(1)
    .filter((line) => !isReference(line));
  return (
    <div class="record-summary">
      <p>
        <Headline {...props} />
      </p>
      {terms.length > 0 && (
        <ul>
          {terms.map((line) => (
            <li>
              <Line parts={line} state={props.state} />
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}

export function Headline(props: Props) {
  return <Line parts={linesOf(props)[0] ?? []} state={props.state} />;
}

/** A label with only a digest or an agreement's id. Such a line is left to the details. */
function isReference([label, part, ...rest]: SummaryLine): boolean {
  if (!/[:：]/.test(String(label)) || typeof part !== "object" || rest.length > 0) return false;
  return part.kind === "digest" || (part.kind === "object" && part.value.startsWith("ag-"));
}

function Line({ parts, state }: { parts: SummaryLine; state: ProvenState }) {
  return <>{parts.map((part) => (typeof part === "string" ? part : <Value {...part} state={state} />))}</>;
}

const shortIdLength = 9;

export function Value({ kind, value, state }: SummaryValue & { state: ProvenState }) {
  if (kind === "amount") return <strong>{value}</strong>;
  if (kind === "date") return <>{dateText(value)}</>;
  if (kind === "digest") return <>{value}</>;
  const text = kind === "text" ? value : nameIn(state, value);
  if (text === undefined) return <code>{kind === "object" ? value.slice(0, shortIdLength) : value}</code>;
  return (
    <span class="record-value" title={kind === "text" ? undefined : value}>
      <UserText text={text} most={text.length} />
    </span>
  );
}

function dateText(iso: string): string {
  // The text may not be a calendar date.
  return orUndefined(() => (iso.includes("T") ? moment : day)(parseTime(iso) * 1000n)) ?? iso;
}

/** An organisation's proven name, or else its code. */
export function Party({ oid, state }: { oid: string; state: ProvenState }) {
  return <UserText text={(isOrganisationCode(oid) && nameIn(state, oid)) || oid} />;
}
