// A sale as the receipt of its record has it, shared again by the terms of the agreements. Plain data, as it has to leave
// a worker.

import {
  type AgreementStep,
  type BundleFacts,
  EventSettled,
  LedgerError,
  NodeDistributed,
  type NodeLine,
  objectText,
  type RecordEffect,
  readEvent,
  recompute,
  type ShareBase,
  subjectsNeeded,
  toHex,
} from "circula";
import { contentAs, fromHex, provenTerms } from "circula/internal";

/** Of what a line is the part that the agreement names. */
export interface Rate {
  readonly ppm: number;
  readonly of?: ShareBase;
}

export interface SharedLine extends Omit<NodeLine, "royalty_product" | "refunded_minor"> {
  /** In hex, of a royalty: it is shared in a part of its own. */
  readonly royaltyProduct: string;
  readonly rate?: Rate | undefined;
}

/** What one product got of the sale, and who got what of that. */
export interface SharedPart {
  /** "0" is the product that was sold, "0.1" the second royalty that it pays. */
  readonly path: string;
  /** In hex. */
  readonly product: string;
  /** "ag-…" */
  readonly agreement: string;
  readonly version: number;
  readonly grossMinor: bigint;
  readonly lines: readonly SharedLine[];
}

export interface ProvenSale {
  /** "ev-…" */
  readonly event: string;
  readonly settled: EventSettled;
  /** Those that the reader may see, of `settled.nodes`. */
  readonly parts: readonly SharedPart[];
  /** The subjects by whose proofs it is computed again. */
  readonly needed: readonly string[];
  /**
   * The result of recomputing. "confidential": the reader's own income matches, and other parts are withheld. "partly": too
   * little is visible to tell.
   */
  readonly again:
    | "same"
    | "confidential"
    | "partly"
    | "missing"
    | { readonly place: string; readonly detail: string };
}

type Subjects = ReadonlyMap<string, BundleFacts>;

/** Undefined when the record has settled no sale. */
export function saleIn(effects: readonly RecordEffect[], subjects: Subjects): ProvenSale | undefined {
  const shown = effects.flatMap(({ subject = "", effect }) => (effect ? [{ subject, ...effect }] : []));
  const sale = shown.find(({ content }) => contentAs(EventSettled, content));
  const settled = sale && contentAs(EventSettled, sale.content);
  if (!settled) return undefined;
  const nodes = shown.flatMap(({ subject, content }) => {
    const node = contentAs(NodeDistributed, content)?.node;
    return node ? [{ path: subject.slice(sale.subject.length + 1), node }] : [];
  });
  nodes.sort((a, b) => a.path.localeCompare(b.path, "en", { numeric: true }));
  return {
    event: objectText("event", fromHex(sale.subject.slice("event/".length)) ?? new Uint8Array()),
    settled,
    parts: nodes.map(({ path, node }) => {
      const stepOf = stepsBy(subjects, node, path);
      return {
        path,
        product: toHex(node.product),
        agreement: objectText("agreement", node.agreement),
        version: node.version,
        grossMinor: node.gross_minor,
        lines: node.lines.map(({ royalty_product, refunded_minor: _, ...line }) => ({
          ...line,
          royaltyProduct: toHex(royalty_product),
          rate: rateOf(stepOf(line.step), line, toHex(royalty_product)),
        })),
      };
    }),
    needed: subjectsNeeded(
      nodes.map(({ node }) => node),
      subjects,
    ),
    again: computedAgain(effects, subjects),
  };
}

function computedAgain(effects: readonly RecordEffect[], subjects: Subjects): ProvenSale["again"] {
  try {
    const event = readEvent(effects);
    recompute(event, subjects);
    return event.ownProducts ? "confidential" : "same";
  } catch (fault) {
    if (!(fault instanceof LedgerError)) throw fault;
    if (fault.code === "E_NOT_PARTY") return "partly";
    if (fault.code === "E_NOT_FOUND") return "missing";
    return { place: fault.field, detail: fault.detail };
  }
}

type Shared = Parameters<typeof subjectsNeeded>[0] extends Iterable<infer Each> ? Each : never;

function stepsBy(subjects: Subjects, node: Shared, path: string) {
  const terms = provenTerms(node, subjects);
  const isRoyalty = path !== "0" && terms && terms.royalty_steps.length > 0;
  const steps = isRoyalty ? terms.royalty_steps : terms?.steps;
  return (step: number) => steps?.[step];
}

/** Steps with amounts, tiers or caps have no one rate. */
function rateOf(
  step: AgreementStep | undefined,
  { kind, for_party }: Pick<NodeLine, "kind" | "for_party">,
  product: string,
): Rate | undefined {
  if (!step) return undefined;
  const { tax, percent, royalty, recoup, split } = step;
  if (tax) return { ppm: tax.rate_ppm };
  if (percent) return { ppm: percent.rate_ppm, of: percent.base };
  if (recoup) return { ppm: recoup.rate_ppm, of: "remaining" };
  if (royalty) {
    const item = royalty.items.find((each) => toHex(each.product) === product);
    return item && { ppm: item.rate_ppm, of: royalty.base };
  }
  const payee = kind === "share" ? split?.payees.find(({ party }) => party === for_party) : undefined;
  return payee && !payee.cap && !payee.advance && !payee.withhold ? { ppm: payee.share_ppm } : undefined;
}
