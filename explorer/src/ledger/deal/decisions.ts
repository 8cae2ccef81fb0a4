import type { Shape } from "circula";
import type { Next } from "./next.ts";

export interface Deciders {
  /** Exchanges and banks that run voters. */
  readonly voters: readonly string[];
  /** Regulators that can object. */
  readonly regulators: readonly string[];
  /** How long a decision stays open. */
  readonly lifetimeMs: number;
}

type Decision = Pick<Shape<"ResolutionState">, "status" | "agreed" | "proposed_at_ms" | "window_ends_ms">;

/**
 * What members decide about the chain (docs/reference/records, 37 GOVERN): who runs voters agrees, and regulators can object
 * for some time. What counts at once needs a regulator that agrees, too.
 */
export function nextOfDecision(decision: Decision, deciders: Deciders, nowMs: number): Next[] {
  const { status, agreed = [], proposed_at_ms = "0", window_ends_ms = "0" } = decision;
  const lapsesMs = Number(proposed_at_ms) + deciders.lifetimeMs;
  if (status !== "open" || lapsesMs <= nowMs) return [];
  const windowMs = Number(window_ends_ms);
  const isAtOnce = windowMs <= Number(proposed_at_ms);
  const missing = (oids: readonly string[]) => oids.filter((oid) => !agreed.includes(oid));
  const voters = missing(deciders.voters);
  const needed = Math.ceil((deciders.voters.length * (isAtOnce ? 1 : 2)) / (isAtOnce ? 2 : 3));
  const isEnough = deciders.voters.length - voters.length >= needed;
  const regulators = missing(deciders.regulators);
  const isHeard = regulators.length < deciders.regulators.length;
  return [
    ...(isEnough ? [] : [{ act: "agree", who: voters, untilMs: lapsesMs, otherwise: "lapses" } as const]),
    ...(isAtOnce && !isHeard
      ? [{ act: "agree", who: regulators, untilMs: lapsesMs, otherwise: "lapses" } as const]
      : []),
    ...(windowMs > nowMs && regulators.length > 0
      ? [{ act: "object", who: regulators, untilMs: windowMs, otherwise: "counts" } as const]
      : []),
  ];
}
