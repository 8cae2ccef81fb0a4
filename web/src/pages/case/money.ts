// Loads the money of a case. Contracts lead to sales and their splits; agreements lead to guarantee payments.

import type { Shape } from "circula";
import { ask } from "../../api.ts";
import type { RelatedSubject, Subject } from "../../api_types.ts";
import type { History, HistoryRow } from "../../ledger/history.ts";
import { historyOf } from "../../ledger/history.ts";
import { itemsMax, loadEach } from "../../ledger/load_each.ts";
import { ifReadable, readSubject } from "../../ledger/queries.ts";

export type Deal = RelatedSubject<Shape<"ContractState">>;
export type AgreementSubject = RelatedSubject<Shape<"AgreementState">>;
type Split = Subject<Required<Shape<"EventNodeState">>>;

export interface Agreement extends AgreementSubject {
  readonly history: History;
  /** By version. Undefined if the terms are confidential and the reader has no access. */
  readonly terms: readonly (Subject<object> | undefined)[];
}

export interface Sale {
  readonly id: string;
  readonly contract: Deal["fields"];
  /** The settlement, followed by its refunds. */
  readonly history: History<Shape<"EventSettled"> & Shape<"EventRefunded">>;
  /** The split of the price and of each royalty, as far as the reader may see them. */
  readonly splits: readonly Split[];
}

/** One party's income posting from the close of a guarantee period. */
export interface GuaranteePosting {
  readonly subject: string;
  readonly row: HistoryRow<Shape<"IncomeBooked">>;
}

export interface CaseMoney {
  readonly agreements: readonly Agreement[];
  readonly sales: readonly Sale[];
  readonly guarantees: readonly GuaranteePosting[];
  /** The numbers of items that the node did not show in full. */
  readonly unreadable: Readonly<Record<"sales" | "splits" | "closes", number>>;
  readonly isTruncated: boolean;
}

const periodClosed = 2801;
const incomeBooked = 2705;

export async function readMoney(
  deals: readonly Deal[],
  subjects: readonly AgreementSubject[],
  signal: AbortSignal,
): Promise<CaseMoney> {
  const events = deals.flatMap(({ fields: contract }) =>
    contract.milestones.flatMap(({ event }) => (event ? { id: event, contract } : [])),
  );
  const settled = await loadEach(events, (event) => readSale(event, signal));
  const sales = settled.filter((sale) => sale !== undefined);
  const agreements = await loadEach(subjects, (subject) => readAgreement(subject, signal));
  const closes = agreements
    .flatMap(({ history }) => history.rows.filter(({ type }) => type === periodClosed))
    .sort((a, b) => Number(b.index) - Number(a.index));
  const closed = await loadEach(closes, (close) => readClose(close, signal));
  return {
    agreements,
    sales,
    guarantees: closed.flatMap(({ postings }) => postings),
    unreadable: {
      sales: settled.length - sales.length,
      splits: sales.filter(({ history, splits }) => splits.length < (history.rows[0]?.fields.nodes ?? 0))
        .length,
      closes: closed.filter(({ isComplete }) => !isComplete).length,
    },
    isTruncated: [events, subjects, closes, ...subjects.map(({ fields }) => fields.versions)].some(
      ({ length }) => length > itemsMax,
    ),
  };
}

async function readSale(sale: Pick<Sale, "id" | "contract">, signal: AbortSignal): Promise<Sale | undefined> {
  const history = await ifReadable(historyOf(`event/${sale.id}`, signal));
  if (!history?.rows.length) return undefined;
  return { ...sale, history, splits: await readSplits(`${history.subject}/0`, signal) };
}

/** The k-th royalty of the split at path p is divided at path p.k. */
async function readSplits(key: string, signal: AbortSignal): Promise<Split[]> {
  const split = await ifReadable(ask<Split>(`/v1/subjects/${key}`, { signal }));
  if (!split) return [];
  const royalties = split.fields.lines.filter(({ kind }) => kind === "royalty");
  return [split, ...(await loadEach([...royalties.keys()], (k) => readSplits(`${key}.${k}`, signal))).flat()];
}

async function readAgreement(agreement: AgreementSubject, signal: AbortSignal): Promise<Agreement> {
  const { id, subject, fields } = agreement;
  const terms = await loadEach([...fields.versions.keys()], async (index) => {
    const read = (kind: string) =>
      readSubject<Shape<"AgreementVersionState">>(`${kind}/${id}/${index + 1}`, signal);
    const version = await read("agreement");
    return version.fields.terms ? version : ifReadable(read("terms"));
  });
  return { ...agreement, terms, history: (await historyOf(subject, signal)) ?? { subject, rows: [] } };
}

interface Effect extends Pick<GuaranteePosting["row"], "seq" | "type" | "fields"> {
  readonly subject: string;
  readonly withheld?: true;
}

async function readClose(close: HistoryRow, signal: AbortSignal) {
  const record = await ifReadable(ask<{ effects: Effect[] }>(`/v1/records/${close.record}`, { signal }));
  const effects = record?.effects ?? [];
  const postings = effects
    .filter(({ type }) => type === incomeBooked)
    .map(({ subject, seq, type, fields }) => ({ subject, row: { ...close, seq, type, fields } }));
  // The last effect is the record's replay protection, which most readers may not see.
  return {
    postings,
    isComplete: record !== undefined && !effects.slice(0, -1).some(({ withheld }) => withheld),
  };
}
