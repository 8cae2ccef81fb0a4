// What a bank signs: each record's member, amount and date, beside the payer and reference of its statement line.
import { type LedgerRecord, toHex } from "circula";
import { money, sum } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Badge } from "../../components/Badge.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Facts } from "../../components/Facts.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { amountColumn, dayColumn, textColumn } from "../../ledger/columns.tsx";
import { useLoaded } from "../../loaded.ts";
import { nameIn, type ProvenState } from "../review/proven.ts";
import { Party } from "../review/Summary.tsx";
import type { BankLine } from "./lines.ts";
import {
  describes,
  digestIn,
  isSameText,
  linesOf,
  type Transfer,
  transferIn,
  transferKinds,
} from "./transfer.ts";
import { words } from "./words.ts";

type Row = Transfer & { readonly line: BankLine | undefined };

interface Props {
  readonly caption: string;
  readonly records: readonly LedgerRecord[];
  readonly state: ProvenState;
  /** Those of the signer's own file. By default, the portal supplies them. */
  readonly lines?: readonly BankLine[] | undefined;
}

export const dayMs = (date: string | undefined) => (date ? Date.parse(`${date}T00:00:00+08:00`) : undefined);

function useRows({ records, state, lines }: Props) {
  return useLoaded(
    async (signal) => {
      const transfers = records.flatMap((record) => transferIn(record, state) ?? []);
      const found = lines ? { lines } : await linesOf(transfers, signal);
      const byDigest = Map.groupBy(found.lines, ({ reference }) => digestIn(reference));
      const rows = transfers.map(
        (one): Row => ({ ...one, line: byDigest.get(one.digest)?.find((line) => describes(line, one)) }),
      );
      return { ...found, rows };
    },
    [records.map(({ id }) => toHex(id)).join()],
  );
}

/** The portal cannot make a name look registered: it is compared with the proven one. */
function Match({ row: { line, member = "", kind }, state }: { row: Row; state: ProvenState }) {
  const say = words();
  if (line?.status === "returned") return <Badge tone="down">{say.returnedToPayer}</Badge>;
  if (!line || line.match === "none" || kind !== "deposit") return null;
  const isFalse =
    line.member !== member ||
    line.match === "payout" ||
    (line.match === "name" && !isSameText(line.payer, nameIn(state, member)));
  if (isFalse) return <Badge tone="down">{say.differs}</Badge>;
  return (
    <Badge tone={line.match === "name" ? "valid" : line.match === "code" ? undefined : "warning"}>
      {say.matches[line.match]}
    </Badge>
  );
}

export default function TransferTable(props: Props) {
  const { caption, state, lines } = props;
  const say = words();
  const fromLine = (title: string, field: "payer" | "reference"): Column<Row> => ({
    title,
    csv: ({ line }) => line?.[field] ?? "",
    show: ({ line }) =>
      line ? <UserText text={line[field]} most={200} /> : <span class="quiet">{say.unknown}</span>,
  });
  const columns: Column<Row>[] = [
    {
      title: say.member,
      csv: ({ member = "" }) => (member && nameIn(state, member)) ?? member,
      show: (row) => (
        <>
          {row.member ? <Party oid={row.member} state={state} /> : say.notProven}{" "}
          <Match row={row} state={state} />
        </>
      ),
    },
    fromLine(say.payer, "payer"),
    textColumn(say.type, ({ kind, isFund }) => say.kinds[isFund ? "fund" : kind]),
    amountColumn(say.amount, ({ amountMinor }) => amountMinor),
    dayColumn(say.date, ({ date, line }) => dayMs(date ?? line?.date)),
    fromLine(say.reference, "reference"),
  ];
  const total = (rows: readonly Row[]) =>
    Array.from(
      Map.groupBy(rows, ({ currency }) => currency),
      ([currency, some]) =>
        currency
          ? money(sum(some.map(({ amountMinor = 0 }) => BigInt(amountMinor))), currency)
          : say.notProven,
    ).join(" + ");
  return (
    <Answer of={useRows(props)} isPart>
      {({ rows, unavailable }) => (
        <>
          {unavailable && (
            <Banner tone="warning" title={say.unavailable[unavailable]}>
              {say.compare}
            </Banner>
          )}
          <Table caption={caption} file="transfers" columns={columns} rows={rows} pageSize={50} />
          {!lines && !unavailable && <p class="quiet">{say.fromPortal}</p>}
          <Facts
            rows={[
              [
                say.exchange,
                [...new Set(rows.flatMap(({ exchange }) => exchange ?? []))].map((oid) => (
                  <div key={oid}>
                    <Party oid={oid} state={state} />
                  </div>
                )),
              ],
              ...transferKinds.map((kind) => {
                const text = total(rows.filter((row) => row.kind === kind));
                return [say.totals[kind], text && <strong>{text}</strong>] as const;
              }),
            ]}
          />
        </>
      )}
    </Answer>
  );
}
