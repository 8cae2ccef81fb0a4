// The asset report: an organisation's titles at the end of a year, computed only from verified bundles
// (docs/reference/proofs.md, "Asset reports"). cli/proofs/asset_report.cpp must compute the same report.
import { fromHex, toHex } from "../crypto/bytes.ts";
import {
  AssetState,
  AttestationState,
  CertificateIssued,
  CertificateState,
  IncomeBooked,
  LicenceChanged,
  LicenceGranted,
  OrgState,
  PledgedState,
  PledgeState,
  ProductState,
  TitleState,
} from "../generated/messages.ts";
import type { BundleFacts, HistoryEvent } from "../proof/bundle_facts.ts";
import type { BundleQuestion } from "../proof/bundle_file.ts";
import { contentAs } from "../proof/subject.ts";
import { objectText } from "../values/object_id.ts";
import { LedgerError } from "../values/problem.ts";
import { endInstantText, parseTime, timeText, timeTextMs } from "../values/time.ts";
import type { MessageType } from "../wire/message.ts";
import { chainOfTitle } from "./title.ts";

export interface AssetLine {
  item:
    | "right"
    | "valuation"
    | "revoked_valuation"
    | "pledge"
    | "grant"
    | "licence"
    | "income"
    | "other_income"
    | "total_income";
  right?: "H" | "U" | "O";
  ppm?: number;
  /** The assessor, licensee or lender. */
  party?: string;
  party_name?: string;
  /** The id of the licence or pledge. */
  reference?: string;
  first_day?: string;
  last_day?: string;
  amount_minor?: string;
  currency?: string;
}

export interface ReportedTitle {
  readonly id: string;
  readonly name: string;
  readonly certificate: string;
  readonly last_day: string;
  readonly lines: readonly AssetLine[];
}

/** Has the fields of `circula report assets --json`. */
export interface AssetReport {
  readonly holder: string;
  readonly holder_name: string;
  readonly year: string;
  readonly as_of: string;
  readonly provisional: boolean;
  /** The time of the oldest bundle's block. */
  readonly proven_ms: string;
  readonly titles: readonly ReportedTitle[];
  readonly totals: readonly AssetLine[];
}

export type AssetQuestion = Exclude<BundleQuestion, { height: bigint }>;
/** Yields each proof that it needs, so that the caller can either fetch it or take it from a document. */
export type Steps<Result = void> = Generator<
  readonly [subject: string, question: AssetQuestion],
  Result,
  BundleFacts
>;

const day = (seconds: bigint) => timeText(seconds).slice(0, 10);
const term = ({ from_s, to_s }: { from_s: bigint; to_s: bigint }) => ({
  first_day: day(from_s),
  last_day: day(to_s - 1n),
});
const amount = (minor: bigint, currency: string) => ({ amount_minor: String(minor), currency });
const sum = (amounts: Iterable<bigint>) => [...amounts].reduce((total, minor) => total + minor, 0n);
const read = <Fields extends object>(
  type: MessageType<Fields>,
  from: Pick<HistoryEvent, "content"> | undefined,
) => from && contentAs(type, from.content);
const idIn = (key: string) => fromHex(key.slice(key.indexOf("/") + 1));

/** Month 0 is January, and month 12 is the next January. */
const monthStartMs = (year: number, month: number) =>
  parseTime(`${new Date(Date.UTC(year, month)).toISOString().slice(0, 10)}T00:00:00+08:00`) * 1000n;

class Builder {
  readonly #holder: string;
  readonly #year: number;
  readonly #endMs: bigint;
  #provenMs = 2n ** 64n;
  /** By currency, then by title. A listed title's sums are removed. */
  readonly #income: { currency: string; total: bigint; byTitle: Map<string, bigint> }[] = [];
  readonly #licences = new Map<string, AssetLine[]>();
  readonly #titles: ReportedTitle[] = [];

  constructor(holder: string, year: number) {
    this.#holder = holder;
    this.#year = year;
    this.#endMs = monthStartMs(year, 12);
  }

  *build(candidates: readonly string[]): Steps<AssetReport> {
    const income = `income/${this.#holder}/`;
    yield* this.#addIncome("CNY");
    for (const key of candidates) {
      if (key.startsWith(income) && key !== `${income}CNY`) yield* this.#addIncome(key.slice(income.length));
      else if (key.startsWith("licence/")) yield* this.#addLicence(key);
    }
    this.#income.sort((a, b) => (a.currency < b.currency ? -1 : 1));
    for (const key of candidates) if (/^(asset|product)\//.test(key)) yield* this.#addTitle(key);
    const holder_name = yield* this.#addNames();
    const provisional = this.#provenMs < this.#endMs;
    return {
      holder: this.#holder,
      holder_name,
      year: String(this.#year),
      as_of: provisional
        ? timeTextMs(this.#provenMs).slice(0, 16).replace("T", " ")
        : endInstantText(this.#endMs / 1000n),
      provisional,
      proven_ms: String(this.#provenMs),
      titles: this.#titles.sort((a, b) => (a.certificate < b.certificate ? -1 : 1)),
      totals: this.#income.flatMap(({ currency, total, byTitle }): AssetLine[] => {
        const other = sum(byTitle.values());
        const all: AssetLine = { item: "total_income", ...amount(total, currency) };
        return other === 0n ? [all] : [{ item: "other_income", ...amount(other, currency) }, all];
      }),
    };
  }

  /** The second at which validity is evaluated. */
  get #moment(): bigint {
    return (this.#provenMs < this.#endMs ? this.#provenMs : this.#endMs - 1n) / 1000n;
  }

  *#prove(
    subject: string,
    question: AssetQuestion = { ask: "before", beforeMs: this.#endMs },
  ): Steps<BundleFacts> {
    const facts = yield [subject, question];
    if (facts.block.time_ms < this.#provenMs) this.#provenMs = facts.block.time_ms;
    return facts;
  }

  *#effects(subject: string, fromMs = 0n, toMs = this.#endMs): Steps<readonly HistoryEvent[]> {
    return (yield* this.#prove(subject, { ask: "period", fromMs, toMs })).events;
  }

  *#lastEffect(subject: string): Steps<HistoryEvent | undefined> {
    return (yield* this.#prove(subject)).events.at(-1);
  }

  /** By month, because a year can exceed the size of a bundle. */
  *#addIncome(currency: string): Steps {
    const byTitle = new Map<string, bigint>();
    for (let month = 0; month < 12; month += 1) {
      const events = yield* this.#effects(
        `income/${this.#holder}/${currency}`,
        monthStartMs(this.#year, month),
        monthStartMs(this.#year, month + 1),
      );
      for (const { product, amount_minor } of events.flatMap(
        (event) => read(IncomeBooked, event)?.lines ?? [],
      ))
        byTitle.set(toHex(product), (byTitle.get(toHex(product)) ?? 0n) + amount_minor);
    }
    this.#income.push({ currency, total: sum(byTitle.values()), byTitle });
  }

  *#addLicence(key: string): Steps {
    const id = idIn(key);
    const events = yield* this.#effects(key);
    const licence = read(LicenceGranted, events[0])?.licence;
    if (!id || !licence?.terms || licence.licensor !== this.#holder || licence.terms.to_s <= this.#moment)
      return;
    if (read(LicenceChanged, events.at(-1))?.status === "terminated") return;
    const lines = this.#licences.get(toHex(licence.product)) ?? [];
    lines.push({
      item: "licence",
      party: licence.licensee,
      reference: objectText("licence", id),
      ...term(licence.terms),
    });
    this.#licences.set(toHex(licence.product), lines);
  }

  *#rights(title: string): Steps<{ certificate: string; lines: AssetLine[] }> {
    let certificate = "";
    const lines: AssetLine[] = [];
    for (const right of ["H", "U", "O"] as const) {
      const changes = chainOfTitle(yield* this.#effects(`right/${title}/${right}`));
      const held = changes.at(-1)?.after.find(({ oid }) => oid === this.#holder);
      if (!held) continue;
      certificate = changes[0]?.certificate ?? "";
      lines.push({ item: "right", right, ppm: held.ppm });
    }
    return { certificate, lines };
  }

  /** A year-end valuation is usually issued in the next year, so its base date decides. */
  *#valuation(title: string): Steps<AssetLine[]> {
    const { events } = yield* this.#prove(`filing/${title}/valuation/${this.#holder}`, { ask: "history" });
    const state = events
      .flatMap((event) => read(AttestationState, event) ?? [])
      .findLast(({ from_s, to_s }) => from_s <= this.#moment && this.#moment < to_s);
    if (!state?.valuation) return [];
    const line = { party: state.issuer, ...term(state) };
    if (state.revoked_at_s !== 0n) return [{ item: "revoked_valuation", ...line }];
    return [{ item: "valuation", ...line, ...amount(state.valuation.value_minor, state.valuation.currency) }];
  }

  *#pledges(title: string): Steps<AssetLine[]> {
    const lines: AssetLine[] = [];
    const open = read(PledgedState, yield* this.#lastEffect(`pledged/${title}`))?.pledges ?? [];
    for (const { pledge, right, ppm, lender } of open.filter(({ holder }) => holder === this.#holder)) {
      const debt = read(PledgeState, yield* this.#lastEffect(`pledge/${toHex(pledge)}`));
      if (!debt) throw new LedgerError("E_PROOF", `the proof of pledge/${toHex(pledge)} predates the pledge`);
      lines.push({
        item: "pledge",
        right: right === "holding" ? "H" : right === "use" ? "U" : "O",
        ppm,
        party: lender,
        reference: objectText("pledge", pledge),
        first_day: day(debt.opened_at_s),
        last_day: day(debt.maturity_s),
        ...amount(debt.secured_minor, debt.currency),
      });
    }
    return lines;
  }

  *#grants(title: string): Steps<AssetLine[]> {
    return (read(TitleState, yield* this.#lastEffect(`title/${title}`))?.lent ?? [])
      .filter(({ to_s }) => to_s > this.#moment)
      .map((lent) => ({
        item: "grant",
        party: lent.licensee,
        reference: objectText("grant", lent.grant),
        ...term(lent),
      }));
  }

  #attributeSales(title: string): AssetLine[] {
    const lines = this.#licences.get(title) ?? [];
    for (const { currency, byTitle } of this.#income) {
      const minor = byTitle.get(title);
      if (minor !== undefined) lines.push({ item: "income", ...amount(minor, currency) });
      byTitle.delete(title);
    }
    return lines;
  }

  *#addTitle(key: string): Steps {
    const id = idIn(key);
    // An id under the wrong kind has no effects, and must not list its title twice.
    const { value, events } = yield* this.#prove(key);
    if (!id || events.length === 0) return;
    const title = toHex(id);
    const { certificate, lines } = yield* this.#rights(title);
    if (lines.length === 0) return;
    // The last effect is an issue, a renewal or a revocation.
    const last = yield* this.#lastEffect(`certificate/${certificate}`);
    const end = (read(CertificateIssued, last) ?? read(CertificateState, last))?.valid_to_s ?? 0n;
    if (end <= this.#moment) return;
    this.#titles.push({
      id: objectText(key.startsWith("asset/") ? "asset" : "product", id),
      name: (read(AssetState, value)?.description ?? read(ProductState, value))?.title ?? "",
      certificate,
      last_day: day(end - 1n),
      lines: lines.concat(
        yield* this.#valuation(title),
        yield* this.#pledges(title),
        yield* this.#grants(title),
        this.#attributeSales(title),
      ),
    });
  }

  /** Returns the holder's name. */
  *#addNames(): Steps<string> {
    const lines = this.#titles.flatMap((title) => title.lines);
    const names = new Map<string, string>();
    for (const oid of new Set([this.#holder, ...lines.flatMap(({ party }) => party ?? [])].sort())) {
      const { value } = yield* this.#prove(`org/${oid}`, { ask: "value" });
      names.set(oid, read(OrgState, value)?.profile?.name ?? "");
    }
    for (const line of lines) if (line.party) line.party_name = names.get(line.party) ?? "";
    return names.get(this.#holder) ?? "";
  }
}

/** `candidates` contains keys of assets, products, licences and income. Irrelevant keys are ignored. */
export const assetReportSteps = (holder: string, year: number, candidates: readonly string[]) =>
  new Builder(holder, year).build([...new Set(candidates)].sort());

/** Recomputes a report from the bundles that it requested, of which the first identifies the holder and the year. */
export function assetReportFrom(bundles: readonly BundleFacts[]): AssetReport {
  const [first] = bundles;
  const [kind, holder = ""] = first?.subject.split("/") ?? [];
  if (kind !== "income" || first?.question.ask !== "period" || first.question.fromMs > first.block.time_ms)
    throw new LedgerError("E_PROOF", "an asset report must start with a proof of the holder's income");
  const keyOf = (subject: string, question: BundleQuestion) => [subject, ...Object.values(question)].join();
  const answers = new Map(bundles.toReversed().map((facts) => [keyOf(facts.subject, facts.question), facts]));
  const year = Number(timeTextMs(first.question.fromMs).slice(0, 4));
  const steps = assetReportSteps(
    holder,
    year,
    bundles.map(({ subject }) => subject),
  );
  let step = steps.next();
  while (!step.done) {
    const facts = answers.get(keyOf(...step.value));
    if (!facts) throw new LedgerError("E_PROOF", `the asset report lacks a proof of ${step.value[0]}`);
    step = steps.next(facts);
  }
  return step.value;
}
