// What is inside a document, at its end (docs/reference/proofs.md).
import { fromBase64, textOf } from "../crypto/bytes.ts";
import type { DocumentLanguage } from "../values/words.ts";

export type DocumentVersion = 1 | 2 | 3 | 4 | 5 | 6;
/** A document of this version renders all its proofs as one asset report. */
export const assetReportVersion = 3;
/** The same for an operation's yearly report. */
export const operationReportVersion = 4;
export const titleExtractVersion = 5;
/** An audit report with turnover. */
export const turnoverVersion = 6;

export interface DocumentParts {
  readonly version: DocumentVersion;
  readonly language: DocumentLanguage;
  /** Receipts and bundles, each as a file has it; of an audit the checkpoint at which it ended. */
  readonly proofs: readonly string[];
  /** What an auditor says, in JSON. */
  readonly report?: string;
  /** Names and times, as FILE.details has them. */
  readonly details: string;
}

export const proofsMax = 100;
export const assetProofsMax = 10_000;
const partsBegin = '<template id="proofs">\ncircula-document-';

/** Undefined when there is no proof inside that can be read. */
export function readDocument(page: string): DocumentParts | undefined {
  const begin = page.lastIndexOf(partsBegin);
  if (begin < 0) return undefined;
  const [head = "", ...lines] = page.slice(begin + partsBegin.length).split("\n");
  if (!/^[1-6] /.test(head)) return undefined;
  const version = Number(head[0]) as DocumentVersion;
  const limit = version >= assetReportVersion ? assetProofsMax : proofsMax;
  const last = lines.findIndex((line) => line.startsWith("details "));
  const parts = lines.slice(0, last + 1).map((line) => {
    const [word = "", base64 = ""] = line.split(" ", 2);
    const bytes = fromBase64(base64);
    return { word, text: bytes && textOf(bytes) };
  });
  const texts = parts.flatMap(({ text }) => (text === undefined ? [] : [text]));
  const details = texts.pop();
  if (details === undefined || texts.length + 1 < parts.length || texts.length > limit) return undefined;
  const spoken = head.slice(2) === "zh" ? "zh" : "en";
  const order = parts.map(({ word }) => word).join(" ");
  if (version !== turnoverVersion && /^(proof )+details$/.test(order))
    return { version, language: spoken, proofs: texts, details };
  const [checkpoint = "", report = ""] = texts;
  if (order !== "checkpoint report details") return undefined;
  return { version, language: spoken, proofs: [checkpoint], report, details };
}
