import type { TitleChange } from "circula";
import { to as addressOf } from "../../address.ts";
import { share } from "../../amount.ts";
import { type Column, Table } from "../../components/Table.tsx";
import { csvHeadings } from "../../csv/headings.ts";
import type { HistoryRow } from "../../ledger/history.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { words as ledgerWords } from "../../ledger/words.ts";
import { isoDay, shortDay } from "../../time.ts";
import { CertificateLink } from "./CertificateLink.tsx";
import { Shares } from "./Holders.tsx";
import type { Register, Right, RightKind } from "./register.ts";
import { SharesChart } from "./SharesChart.tsx";
import { standingAt } from "./standing.ts";
import { TransferTerms } from "./TransferTerms.tsx";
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
  /** The regulatory order behind a seizure, which has no record if a deadline carried it out. */
  readonly order: string | undefined;
}

/** The chain of title, with the basis of each change. */
export function Changes({ register, ms, isSignedIn }: Props) {
  const { id, rights, nowMs } = register;
  const say = words();
  const rows = rowsOf(rights);
  const latest = standingAt(register, nowMs);
  const endedMs = latest.state === "in_force" ? nowMs : latest.ms;
  const hasMoved = rows.some(({ change }) => change.step !== "opened");
  return (
    <>
      {hasMoved && <SharesChart rights={rights} ms={ms} nowMs={nowMs} endedMs={endedMs} />}
      <Table
        caption={say.chainOfTitle}
        columns={columns(register, isSignedIn)}
        rows={rows}
        empty={say.noHolders}
        headings={csvHeadings().changes()}
        file={`changes-${id}`}
      />
      {hasMoved && <p class="quiet">{say.forParties}</p>}
    </>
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
      title: say.date,
      show: ({ change: { timeMs = 0n } }) => (
        <a href={addressOf("title", id, { at: isoDay(timeMs) })}>{shortDay(timeMs)}</a>
      ),
      csv: ({ change: { timeMs = 0n } }) => isoDay(timeMs),
    },
    { title: say.right, show: ({ kinds }) => rightsText(kinds), csv: ({ kinds }) => rightsText(kinds) },
    {
      title: say.from,
      show: ({ change: { from } }) => (from ? <Organisation oid={from} /> : "—"),
      csv: ({ change: { from } }) => (from ? nameOf(from) : ""),
    },
    {
      title: say.to,
      show: ({ change: { to } }) => <Shares of={to} />,
      csv: ({ change: { to } }) => to.map(({ oid, ppm }) => `${nameOf(oid)} ${share(ppm)}`).join(", "),
    },
    {
      title: say.basis,
      show: (row) => <Basis row={row} isSignedIn={isSignedIn} />,
      csv: ({ change, record, order }) => change.certificate ?? record ?? order ?? "",
    },
  ];
}

function Basis({ row: { change, record, order }, isSignedIn }: { row: Row; isSignedIn: boolean }) {
  if (change.certificate) return <CertificateLink number={change.certificate} />;
  if (order) return <a href={addressOf("regulatory-orders", order)}>{words().seizure}</a>;
  if (!record) return "—";
  if (change.step === "enforced") return <a href={addressOf("record", record)}>{words().enforcement}</a>;
  return (
    <>
      <a href={addressOf("record", record)}>
        {change.step === "surrendered" ? words().surrender : words().transfer}
      </a>
      {isSignedIn && <TransferTerms record={record} />}
    </>
  );
}

function rowsOf(rights: readonly Right[]): Row[] {
  const rows = new Map<string, Row>();
  for (const { kind, changes, history } of rights) {
    for (const [at, change] of changes.entries()) {
      const { entry, from, to } = change;
      const same = JSON.stringify([String(entry), from, to.map(({ oid, ppm }) => [oid, ppm])]);
      const kinds = [...(rows.get(same)?.kinds ?? []), kind];
      const row: HistoryRow<{ reg_order?: string }> | undefined = history.rows[at];
      rows.set(same, { change, kinds, record: row?.record, order: row?.fields.reg_order });
    }
  }
  return [...rows.values()].sort((a, b) => Number(a.change.entry - b.change.entry));
}
