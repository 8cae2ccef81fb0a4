// Checks the node's timeline of a deal: the effect that a step cites must state it, and no effect may be left out.
import { isKeyOf } from "circula/internal";
import type { Subject } from "../../api_types.ts";
import type { Contract } from "../../ledger/deal/contract.ts";
import { isPurchase } from "../../ledger/deal/standing_offer.ts";
import type { Step } from "../../ledger/timeline.ts";
import type { ProvenEvent } from "../../proof/checked.ts";
import type { Checkable } from "../../proof/use_proofs.ts";

/** By party, the effects of docs/reference/formats.md that prove each step. A dispute's status is its step. */
const effects: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  buyer: {
    ordered: 1601,
    order_cancelled: 1604,
    funded: 1706,
    acknowledged: 2004,
    accepted: 2201,
    rejected: 2202,
  },
  seller: {
    order_accepted: 1602,
    delivery_started: 2001,
    delivery_suspended: 2002,
    delivered: 2003,
    delivery_ended: 2005,
    counted: 2103,
  },
  "": {
    listed: 1501,
    order_rejected: 1603,
    order_expired: 1605,
    reported: 1701,
    settled: 1702,
    signed: 1703,
    amended: 1704,
    terminated: 1705,
    released: 1707,
    deemed: 2203,
    decided: 2503,
  },
};
const stepTypes = Object.values(effects).flatMap(Object.values);

type Texts =
  `${"settled" | "price" | "refunded"}_minor` | `${"opened" | "ended"}_at_s` | "event" | "reason" | "status";
type Fields = Partial<
  Record<Texts, string> &
    Record<"place" | "sign" | "amend", { total_minor?: string }> &
    Record<"n" | "milestone", number> & { milestones: number[] }
>;

const sumOf = (numbers: readonly number[], { milestones }: Partial<Contract>) =>
  String(numbers.reduce((sum, n) => sum + BigInt(milestones?.[n - 1]?.amount_minor ?? 0), 0n));

function isStated(step: Step, { type, fields }: ProvenEvent, contract: Partial<Contract>, isBought: boolean) {
  const { step: name, party = "", milestone, amount_minor = "0" } = step;
  const { status, milestones = [], n, ...own } = (fields ?? {}) as Fields;
  const isNamed =
    effects[party]?.[name] === type ||
    (party === "" && (name === "disputed" ? status === "open" : name === status)) ||
    (name === "returned" && party === "" && Boolean(own.refunded_minor || (isBought && type === 1705))) ||
    (name === "funded" && party === "buyer" && isBought && type === 1703);
  const amount =
    name === "returned"
      ? (own.refunded_minor ?? sumOf(milestones, contract))
      : type === 1706 || type === 1707
        ? sumOf([n ?? 0], contract)
        : (own.settled_minor ??
          own.price_minor ??
          (own.place ?? own.sign ?? own.amend ?? (type === 1701 ? contract : {})).total_minor);
  const timeS =
    name === "deemed"
      ? contract.milestones?.[(milestone ?? 0) - 1]?.accepted_at_s
      : (own.ended_at_s ?? own.opened_at_s);
  return (
    isNamed &&
    amount_minor === (amount ?? "0") &&
    (name === "deemed" ? milestones.includes(milestone ?? 0) : milestone === (n ?? own.milestone)) &&
    (!Number(timeS) || Number(timeS) === Math.floor(Number(step.time_ms) / 1000)) &&
    step.event === own.event &&
    step.reason === own.reason
  );
}

/** The number of steps that must cite an effect. A payment that follows from it is a step of its own. */
function stepsIn({ type, seq, fields }: ProvenEvent, contract: Partial<Contract>, isBought: boolean): number {
  const { status, milestones = [], sign, refunded_minor } = (fields ?? {}) as Fields;
  if (type === 2203) return milestones.length;
  const isPaid = isBought && (sign?.total_minor || (type === 1705 && sumOf(milestones, contract) !== "0"));
  if (isPaid || (type === 2501 && refunded_minor)) return 2;
  return Number(type === 2501 ? seq === "0" || status !== "open" : stepTypes.includes(type));
}

export function stepsProof(
  key: string,
  timeline: readonly Step[],
  contract: Subject<Contract> | undefined,
): Checkable {
  const isBought = Boolean(contract && isPurchase(contract));
  const steps = timeline.filter(({ subject }) => isKeyOf(key, subject));
  return {
    href: `/v1/proofs/${steps[0]?.subject ?? key}?history=1`,
    shown: steps,
    agrees({ subject, events, fields = {} }) {
      if (!isKeyOf(key, subject)) return "other";
      const cited = events.map((event) => ({
        event,
        wanted: stepsIn(event, fields, isBought),
        own: [] as Step[],
      }));
      for (const step of steps) if (!cited[Number(step.seq)]?.own.push(step)) return "older";
      if (cited.some(({ own, wanted }) => own.length < wanted)) return "newer";
      const areStated = cited.every(
        ({ event, own, wanted }) =>
          own.length === wanted &&
          new Set(own.map(({ step, milestone }) => `${step} ${milestone}`)).size === wanted &&
          own.every((one) => isStated(one, event, fields, isBought)),
      );
      return areStated ? "same" : "other";
    },
  };
}
