import type { Holder, TitleChange } from "circula";
import type { ComponentChildren } from "preact";
import { to as addressOf } from "../../address.ts";
import { share } from "../../amount.ts";
import { Id } from "../../components/Id.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { words as ledgerWords } from "../../ledger/words.ts";
import { day, shortDay } from "../../time.ts";
import { Deal } from "./Deal.tsx";
import { dayOf } from "./day.ts";
import type { Register, Right, RightKind } from "./register.ts";
import { standingAt } from "./standing.ts";
import { Timeline } from "./Timeline.tsx";
import { words } from "./words.ts";

interface Props {
  readonly register: Register;
  readonly ms: number;
  readonly isSignedIn: boolean;
}

interface Row {
  readonly change: TitleChange;
  /** Several when one record gave them together. */
  readonly kinds: readonly RightKind[];
  readonly record: string | undefined;
}

/** The three rights through time, and the deal behind each change. */
export function Changes({ register, ms, isSignedIn }: Props) {
  const { id, rights, nowMs } = register;
  if (rights.length === 0) return null;
  const say = words();
  const rows = rowsOf(rights);
  const [first] = rows;
  const latest = standingAt(register, nowMs);
  const endedMs = latest.state === "in_force" ? nowMs : latest.ms;
  const hasMoved = rows.some(({ change }) => change.step !== "opened");
  if (!hasMoved) {
    return (
      <section>
        <h2>{say.changes}</h2>
        <p>{say.unchanged(day(first?.change.timeMs ?? nowMs))}</p>
      </section>
    );
  }
  return (
    <section>
      <h2>{say.changes}</h2>
      <Timeline rights={rights} ms={ms} nowMs={nowMs} endedMs={endedMs} />
      <Table caption={say.each} columns={columns(register, isSignedIn)} rows={rows} file={`changes-${id}`} />
      {!isSignedIn && <p class="quiet">{say.forParties}</p>}
    </section>
  );
}

function columns({ id, names, rights }: Register, isSignedIn: boolean): Column<Row>[] {
  const say = words();
  const rightsText = (kinds: readonly RightKind[]) =>
    kinds.length === rights.length && kinds.length > 1
      ? say.all
      : kinds.map((kind) => ledgerWords().rights[kind]).join(", ");
  const nameOf = (oid: string) => names.get(oid) ?? oid;
  return [
    {
      title: say.on,
      show: ({ change: { timeMs = 0n } }) => (
        <a href={addressOf("title", id, { at: dayOf(Number(timeMs)) })}>{shortDay(timeMs)}</a>
      ),
      csv: ({ change: { timeMs = 0n } }) => dayOf(Number(timeMs)),
    },
    { title: say.right, show: ({ kinds }) => rightsText(kinds), csv: ({ kinds }) => rightsText(kinds) },
    {
      title: say.from,
      show: ({ change: { from } }) => (from ? <Organisation oid={from} /> : "—"),
      csv: ({ change: { from } }) => (from ? nameOf(from) : ""),
    },
    {
      title: say.to,
      show: ({ change: { to } }) => <Receivers of={to} />,
      csv: ({ change: { to } }) => to.map(({ oid, ppm }) => `${nameOf(oid)} ${share(ppm)}`).join(", "),
    },
    {
      title: say.deal,
      show: (row) => <Ground row={row} isSignedIn={isSignedIn} />,
      csv: ({ change, record }) => change.certificate ?? record ?? "",
    },
  ];
}

function Receivers({ of: holders }: { of: readonly Holder[] }): ComponentChildren {
  return (
    <div>
      {holders.map(({ oid, ppm }) => (
        <div key={oid}>
          <Organisation oid={oid} /> {share(ppm)}
        </div>
      ))}
    </div>
  );
}

/** What a change rests on: a certificate, or the record of a deal. */
function Ground({ row: { change, record }, isSignedIn }: { row: Row; isSignedIn: boolean }) {
  const { certificate, step } = change;
  if (certificate) return <Id value={certificate} href={addressOf("certificate", certificate)} />;
  if (!record) return "—";
  return (
    <div>
      {step === "surrendered" && words().surrendered} <Deal record={record} isSignedIn={isSignedIn} />
    </div>
  );
}

function rowsOf(rights: readonly Right[]): Row[] {
  const rows = new Map<string, Row>();
  for (const { kind, changes, history } of rights) {
    for (const [at, change] of changes.entries()) {
      const { entry, from, to } = change;
      const same = JSON.stringify([String(entry), from, to.map(({ oid, ppm }) => [oid, ppm])]);
      const kinds = [...(rows.get(same)?.kinds ?? []), kind];
      rows.set(same, { change, kinds, record: history.rows[at]?.record });
    }
  }
  return [...rows.values()].sort((a, b) => Number(a.change.entry - b.change.entry));
}
