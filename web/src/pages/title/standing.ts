// What a title was at a moment: applied for, in force or over, and whose.

import type { Holder } from "circula";
import { isFreeze, type TitleState, type TitleStory } from "circula/internal";
import { type HistoryRow, until } from "../../ledger/history.ts";
import { rightKinds } from "../../ledger/titles.ts";
import { type CertificateEvent, effectTypes, type RegistrationEvent, type TitleEntries } from "./events.ts";
import type { Register, RightKind } from "./register.ts";

export interface HeldRight {
  readonly kind: RightKind;
  readonly holders: readonly Holder[];
}

interface Stage {
  readonly state: TitleState;
  /** Since when; of a notice, until when. */
  readonly ms: number;
  /** Why it was refused or revoked, where somebody wrote a note. */
  readonly note: string;
  /** Of the certificate; 0 without one. */
  readonly issuedMs: number;
  readonly endsMs: number;
}

export interface Standing extends Stage {
  readonly rights: readonly HeldRight[];
  readonly entries: TitleEntries;
  readonly isRecalled: boolean;
}

/** A story's state, in the form that the title's components take. Its freezes include inherited ones. */
export function standingOf({ state, events, certificate, rights, registerEntry }: TitleStory): Standing {
  const open = events.filter(({ isOpen }) => isOpen);
  const issuedMs = events.find(({ kind }) => kind === "certified")?.timeMs ?? 0;
  const endsMs = Number(certificate?.valid_to_s ?? 0) * 1000;
  const cause =
    events.findLast(({ kind }) => kind === state) ?? events.find(({ kind }) => kind === "retired");
  const dates: Partial<Record<TitleState, number>> = {
    in_force: issuedMs,
    lapsed: endsMs,
    notice: Number(cause?.facts.until_s) * 1000,
  };
  const { national_no = "", objections = [] } = registerEntry;
  return {
    state,
    ms: dates[state] ?? cause?.timeMs ?? 0,
    note: cause?.facts.reason ?? "",
    issuedMs,
    endsMs,
    rights: rights.map(({ letter, changes }) => ({
      kind: rightKinds[letter],
      holders: changes.at(-1)?.after ?? [],
    })),
    entries: { ...noEntries, national_no, objections, reg_orders: open.filter(isFreeze).map(({ id }) => id) },
    isRecalled: open.some(({ kind }) => kind === "recalled"),
  };
}

/** From the node's unverified histories. */
export function standingAt(register: Register, ms: number): Standing {
  const { certificate, registration, rights } = register;
  const issued = until(certificate, ms);
  const entries = entriesAt(register, ms);
  return {
    ...(issued.length > 0 ? certified(issued, ms) : application(until(registration, ms))),
    rights: rights.flatMap(({ kind, changes }) => {
      const holders = changes.findLast(({ timeMs }) => Number(timeMs) <= ms)?.after;
      return holders ? [{ kind, holders }] : [];
    }),
    entries,
    isRecalled: entries.reg_orders.some((id) => register.recalls.has(id)),
  };
}

const noEntries: TitleEntries = {
  restrictions: "",
  national_no: "",
  beside_because: "",
  remarks: [],
  reg_orders: [],
  objections: [],
  title_requests: [],
  lent: [],
};

function entriesAt({ title, lists }: Register, ms: number): TitleEntries {
  const entries = { ...noEntries, ...until(title, ms).at(-1)?.fields };
  // An order on the data stops all titles to them.
  const onData = lists.flatMap((list) => until(list, ms).at(-1)?.fields.reg_orders ?? []);
  return {
    ...entries,
    reg_orders: [...entries.reg_orders, ...onData],
    lent: entries.lent.filter(({ to_s }) => Number(to_s) * 1000 > ms),
  };
}

function certified(rows: readonly HistoryRow<CertificateEvent>[], ms: number): Stage {
  const issuedMs = timeOf(rows[0]);
  const endsMs = Number(rows.findLast(({ fields }) => fields.valid_to_s)?.fields.valid_to_s) * 1000;
  // A revocation can follow a deregistration.
  const end = rows.findLast(({ type }) => type === effectTypes.certificateRevoked);
  if (end) {
    const { reason, note = "" } = end.fields;
    // Holders who give their title up need no reason.
    return { state: reason ? "revoked" : "deregistered", ms: timeOf(end), note, issuedMs, endsMs };
  }
  return ms < endsMs
    ? { state: "in_force", ms: issuedMs, note: "", issuedMs, endsMs }
    : { state: "lapsed", ms: endsMs, note: "", issuedMs, endsMs };
}

function application(rows: readonly HistoryRow<RegistrationEvent>[]): Stage {
  const open = { note: "", issuedMs: 0, endsMs: 0 };
  const last = (wanted: number) => rows.findLast(({ type }) => type === wanted);
  const end = last(effectTypes.refused) ?? last(effectTypes.productRetired);
  if (end) return { ...open, state: "refused", ms: timeOf(end), note: end.fields.note ?? "" };
  const notice = last(effectTypes.noticeOpened);
  if (notice) return { ...open, state: "notice", ms: Number(notice.fields.notice_ends_s) * 1000 };
  return { ...open, state: rows.length > 0 ? "applied" : "none", ms: timeOf(rows[0]) };
}

const timeOf = (row: HistoryRow | undefined) => Number(row?.time_ms ?? 0);
