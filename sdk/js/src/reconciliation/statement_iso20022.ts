// Reads ISO 20022 account reports (camt.052), statements (camt.053) and notifications (camt.054).
import { AmountParser } from "../tables/cell_amount.ts";
import { DateParser } from "../tables/cell_date.ts";
import { type DayRange, widened } from "../tables/days.ts";
import { ignores, meaningOf } from "../tables/options.ts";
import { Reading, type SkipReason } from "../tables/reading.ts";
import { checkLimit, excerpt, type Location, Refusal } from "../tables/refusal.ts";
import { textCell } from "../tables/table.ts";
import { currencyNamed, matches, normalized, wordKey } from "../tables/vocabulary.ts";
import { attribute, element, elements, parseXml, type XmlElement } from "../tables/xml.ts";
import type { ReadOptions } from "./read_options.ts";
import {
  balanceItem,
  chooseAccount,
  type Item,
  type Line,
  type Statement,
  statementOf,
  sumOf,
} from "./statement.ts";

export function camtStatement(text: string, options: ReadOptions): Statement {
  const reports = findReports(parseXml(text));
  if (reports.length === 0) throw new Refusal("not_camt");
  return new CamtReader(options).read(reports);
}

type Optional = XmlElement | undefined;

const findReports = (node: XmlElement): XmlElement[] =>
  ["Stmt", "Rpt", "Ntfctn"].includes(node.name) ? [node] : node.children.flatMap(findReports);
const textsAt = (parent: Optional, paths: readonly string[]): string[] =>
  paths.map((path) => textCell(element(parent, path)?.text ?? "", 0).text);
/** The first text that is not empty. */
const textAt = (parent: Optional, ...paths: string[]): string => textsAt(parent, paths).find(Boolean) ?? "";
const referencesAt = (parent: Optional, ...paths: string[]): string[] =>
  textsAt(parent, paths).filter((text) => !matches("placeholder", normalized(text)));
const detailReferences = (detail: XmlElement): string[] =>
  referencesAt(element(detail, "Refs"), "AcctSvcrRef", "EndToEndId", "TxId", "InstrId", "UETR", "Prtry/Ref");
const accountOf = (report: XmlElement): string => textAt(report, "Acct/Id/IBAN", "Acct/Id/Othr/Id");
const inEntry = (row: number, column: string): Location => ({ row, column, isEntry: true });

class CamtReader {
  readonly #options: ReadOptions;
  readonly #amounts: AmountParser;
  readonly #dates = new DateParser();
  readonly #reading = new Reading();
  #period: DayRange | undefined;
  /** Number of the current entry, counted over the whole file. */
  #entry = 0;

  constructor(options: ReadOptions) {
    this.#options = options;
    this.#amounts = new AmountParser(options.currency, ".");
  }

  read(reports: readonly XmlElement[]): Statement {
    const accounts = reports.filter((report) => this.#hasCurrency(report)).map(accountOf);
    if (accounts.length === 0) throw new Refusal("other_currency", {}, this.#options.currency);
    const account = chooseAccount(accounts, this.#options.account);
    let isLedgerExport = false;
    const parts = reports.flatMap((report) => {
      const hasCurrency = this.#hasCurrency(report);
      if (hasCurrency && wordKey(accountOf(report)) === account) {
        isLedgerExport ||= matches("ledger_account", textAt(report, "Acct/Nm"));
        return [this.#readReport(report)];
      }
      for (const _ of elements(report, "Ntry"))
        this.#reading.skip(hasCurrency ? "account" : "currency", ++this.#entry);
      return [];
    });
    const items = parts.sort((a, b) => a.start - b.start).flatMap((part) => part.items);
    return statementOf({ period: this.#period, reading: this.#reading, isLedgerExport }, items);
  }

  #isForeign(amount: Optional): boolean {
    return !["", this.#options.currency].includes(currencyNamed(attribute(amount, "Ccy")));
  }

  #hasCurrency(report: XmlElement): boolean {
    const amounts = report.children.flatMap((child) => elements(child, "Amt"));
    if (amounts.length > 0) return amounts.some((amount) => !this.#isForeign(amount));
    return ["", this.#options.currency].includes(textAt(report, "Acct/Ccy"));
  }

  /** CdtDbtInd gives the effect on the balance, also for a reversal (RvslInd). */
  #signedAmount(amount: Optional, direction: string, entry: number): bigint {
    const invalid = (name: string, value: string): Refusal =>
      new Refusal("camt_value", inEntry(entry, name), excerpt(value));
    const cell = textCell(amount?.text ?? "", 0);
    if (/[^+\d.]/.test(cell.text)) throw invalid("Amt", cell.text);
    const minor = this.#amounts.parse(cell, inEntry(entry, "Amt"));
    if (!currencyNamed(attribute(amount, "Ccy"))) throw invalid("Ccy", attribute(amount, "Ccy"));
    if (direction !== "CRDT" && direction !== "DBIT") throw invalid("CdtDbtInd", direction);
    return direction === "DBIT" ? -minor : minor;
  }

  #periodOf(report: XmlElement, opening: Optional, closing: Optional): DayRange | undefined {
    const parse = (from: string, to: string, name: string): DayRange =>
      this.#dates.parsePeriod({ text: from }, { text: to }, inEntry(0, name));
    const range = element(report, "FrToDt");
    if (range) return parse(textAt(range, "FrDtTm"), textAt(range, "ToDtTm"), "FrToDt");
    const [from, to] = [opening, closing].map((balance) => textAt(balance, "Dt/Dt", "Dt/DtTm"));
    if (!to) return undefined;
    const { first, last } = parse(from || to, to, "Bal");
    // The previous statement's closing balance carries that statement's date.
    return { first: textAt(opening, "Tp/CdOrPrtry/Cd") === "PRCD" && first < last ? first + 1 : first, last };
  }

  #readReport(report: XmlElement): { start: number; items: Item[] } {
    const balances = elements(report, "Bal").filter((one) => !this.#isForeign(element(one, "Amt")));
    const balance = (type: string): Optional =>
      balances.findLast((one) => textAt(one, "Tp/CdOrPrtry/Cd") === type);
    const stated = (one: Optional): Item[] =>
      one
        ? [balanceItem(this.#entry, this.#signedAmount(element(one, "Amt"), textAt(one, "CdtDbtInd"), 0))]
        : [];
    const opening = balance("OPBD") ?? balance("PRCD");
    const closing = balance("CLBD") ?? balance("ITBD");
    const before = stated(opening);
    const period = this.#periodOf(report, opening, closing);
    if (period) this.#period = widened(widened(this.#period, period.first), period.last);
    const lines = elements(report, "Ntry").flatMap((entry) => this.#readEntry(entry));
    const days = lines.map(({ day }) => day).reduce<DayRange | undefined>(widened, period);
    return { start: days?.first ?? 0, items: [...before, ...lines, ...stated(closing)] };
  }

  #readEntry(entry: XmlElement): Line[] {
    const row = ++this.#entry;
    checkLimit("rows", row);
    const skip = (reason: SkipReason): Line[] => {
      this.#reading.skip(reason, row);
      return [];
    };
    if (this.#options.skipRows?.includes(row)) return skip("requested");
    if (this.#isForeign(element(entry, "Amt"))) return skip("currency");
    if (element(entry, "Ntry")) throw new Refusal("camt_value", inEntry(row, "Ntry"), excerpt("Ntry"));
    if (element(entry, "Sts")) {
      const code = textAt(entry, "Sts/Cd", "Sts/Prtry", "Sts");
      if (ignores(this.#options, code)) return skip("ignored");
      const status = meaningOf(this.#options, "statuses", code);
      if (!status) throw new Refusal("status", inEntry(row, "Sts"), excerpt(code));
      if (status !== "booked") return skip("unbooked");
    }
    const text = textAt(entry, "BookgDt/Dt", "BookgDt/DtTm", "ValDt/Dt", "ValDt/DtTm");
    const lines = this.#splitBatch(entry, {
      row,
      day: this.#dates.parse({ text }, inEntry(row, "BookgDt")),
      amountMinor: this.#signedAmount(element(entry, "Amt"), textAt(entry, "CdtDbtInd"), row),
      references: referencesAt(entry, "AcctSvcrRef", "NtryRef"),
    }).filter(({ amountMinor }) => amountMinor !== 0n);
    return lines.length > 0 ? lines : skip("zero");
  }

  /** One line for each transaction of a batch, and one for any remainder, such as a fee. */
  #splitBatch(entry: XmlElement, whole: Line): Line[] {
    const details = elements(entry, "NtryDtls/TxDtls");
    const amounts = details.map((detail) => element(detail, "Amt") ?? element(detail, "AmtDtls/TxAmt/Amt"));
    if (details.length < 2 || amounts.some((amount) => !amount || this.#isForeign(amount)))
      return [{ ...whole, references: [...whole.references, ...details.flatMap(detailReferences)] }];
    const direction = textAt(entry, "CdtDbtInd");
    const lines = details.map((detail, at) => ({
      ...whole,
      amountMinor: this.#signedAmount(amounts[at], textAt(detail, "CdtDbtInd") || direction, whole.row),
      references: [...detailReferences(detail), ...whole.references],
    }));
    return [...lines, { ...whole, amountMinor: whole.amountMinor - sumOf(lines) }];
  }
}
