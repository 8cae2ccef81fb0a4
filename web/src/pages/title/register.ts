// All that the ledger says of a title, from the first application on.

import { chainOfTitle, type HistoryEvent, LedgerError, type TitleChange } from "circula";
import { type OtherTitle, typedEvent } from "circula/internal";
import { ApiProblem } from "../../api.ts";
import type { Subject } from "../../api_types.ts";
import { reportOf } from "../../components/errors/explain.ts";
import { words as shared } from "../../components/words.ts";
import { type History, type HistoryRow, historyOf } from "../../ledger/history.ts";
import { nameOf, titleSubject } from "../../ledger/names.ts";
import { type PledgeHistory, pledgeHistory } from "../../ledger/pledged.ts";
import { ledgerTime, readSubject } from "../../ledger/queries.ts";
import { type Restriction, restrictionOf } from "../../ledger/restriction/load.ts";
import { loadProtection, type Protection } from "../../ledger/security/protection.ts";
import { type Recalls, recallsAmong } from "../../ledger/security/recalls.ts";
import { rightKinds } from "../../ledger/titles.ts";
import type { CertificateEvent, DataEvent, RegistrationEvent, TitleEvent } from "./events.ts";
import { listsOf, othersOn } from "./others.ts";

export type RightKind = (typeof rightKinds)[keyof typeof rightKinds];

export interface Right {
  readonly kind: RightKind;
  readonly history: History;
  readonly changes: readonly TitleChange[];
}

/** The fields that assets and products have, as of now. */
export interface RegisteredFields {
  readonly applicant?: string;
  readonly maker?: string;
  readonly title?: string;
  readonly description?: {
    readonly title: string;
    readonly summary: string;
    readonly region: string;
    readonly industry: string;
    readonly standards?: readonly string[];
    readonly content?: { readonly digest: string; readonly salted: boolean };
    readonly sources: readonly { readonly how: string; readonly asset: string }[];
  };
  readonly versions?: number;
  readonly certificate: string;
  readonly registrar?: string;
}

export interface Register {
  readonly id: string;
  readonly registered: Subject<RegisteredFields>;
  readonly registration: History<RegistrationEvent>;
  /** Chains that still run by rules 1 have none. */
  readonly title: History<TitleEvent> | undefined;
  readonly certificate: History<CertificateEvent> | undefined;
  readonly rights: readonly Right[];
  readonly pledges: PledgeHistory | undefined;
  /** Of all titles to the same data. */
  readonly lists: readonly History<DataEvent>[];
  readonly others: readonly OtherTitle[];
  /** Among the regulatory orders in the title's history. */
  readonly recalls: Recalls;
  readonly protection: Protection | undefined;
  /** Names of all who have ever held a right, for files and sentences. */
  readonly names: ReadonlyMap<string, string>;
  /** A current restriction that comes from a source, and so is in none of the histories above. */
  readonly inherited: Restriction | undefined;
  readonly nowMs: number;
}

/** Whether the title has sources on the ledger, from which it can inherit a restriction. */
function isDerived({ kind, fields }: Subject<RegisteredFields>): boolean {
  return kind === "product" || (fields.description?.sources ?? []).some(({ asset }) => asset);
}

export const titleName = ({ id, registered: { fields } }: Register) =>
  fields.title ?? fields.description?.title ?? id;

export function applicantsOf({ title, registered: { fields } }: Register): readonly string[] {
  return title?.rows[0]?.fields.applicants ?? [fields.applicant ?? fields.maker ?? ""];
}

export async function readRegister(typedId: string, signal: AbortSignal): Promise<Register> {
  const registered = await readSubject<RegisteredFields>(titleSubject(typedId), signal);
  const { id, fields } = registered;
  const [registration, title, certificate, rights, nowMs, restriction] = await Promise.all([
    historyOf<RegistrationEvent>(titleSubject(id), signal),
    historyOf<TitleEvent>(`title/${id}`, signal),
    fields.certificate ? historyOf<CertificateEvent>(`certificate/${fields.certificate}`, signal) : undefined,
    Promise.all(
      Object.keys(rightKinds).map((letter) => readRight(id, letter as keyof typeof rightKinds, signal)),
    ),
    ledgerTime(signal),
    isDerived(registered) ? restrictionOf(titleSubject(id)) : undefined,
  ]);
  const opened = rights.filter((right) => right !== undefined);
  const [lists, names, pledges] = await Promise.all([
    listsOf(fields.description?.content?.digest, title?.rows.at(-1)?.fields, signal),
    namesOf(opened),
    opened.length > 0 ? pledgeHistory(registered.subject, signal) : undefined,
  ]);
  const [recalls, protection] = await Promise.all([
    recallsAmong(title?.rows.flatMap((row) => row.fields.reg_orders ?? []) ?? [], signal),
    loadProtection(id, signal),
  ]);
  return {
    id,
    registered,
    recalls,
    protection,
    registration: registration ?? { subject: registered.subject, rows: [] },
    title,
    certificate,
    rights: opened,
    pledges,
    lists,
    others: await othersOn(lists, id, nowMs, signal),
    names,
    inherited: restriction?.freeze?.inherited === false ? undefined : restriction,
    nowMs,
  };
}

async function readRight(
  id: string,
  letter: keyof typeof rightKinds,
  signal: AbortSignal,
): Promise<Right | undefined> {
  const history = await historyOf(`right/${id}/${letter}`, signal);
  if (!history || history.rows.length === 0) return undefined;
  return { kind: rightKinds[letter], history, changes: changesIn(history) };
}

function changesIn(history: History): TitleChange[] {
  try {
    return chainOfTitle(history.rows.map(eventOf));
  } catch (fault) {
    if (!(fault instanceof LedgerError)) throw fault;
    throw new ApiProblem({ ...reportOf(fault), status: 0, title: shared().requestFailed });
  }
}

function eventOf({ seq, index, type, time_ms, fields }: HistoryRow): HistoryEvent {
  return { ...typedEvent({ seq: Number(seq), entry: Number(index), type, fields }), timeMs: BigInt(time_ms) };
}

async function namesOf(rights: readonly Right[]): Promise<Map<string, string>> {
  const codes = new Set(
    rights.flatMap(({ changes }) => changes.flatMap(({ to }) => to.map(({ oid }) => oid))),
  );
  const named = await Promise.all(
    [...codes].map(async (oid) => [oid, (await nameOf(`org/${oid}`)) ?? oid] as const),
  );
  return new Map(named);
}
