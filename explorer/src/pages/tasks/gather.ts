// What waits for an organisation: each question to the node brings the tasks of one kind.
import type { Shape } from "circula";
import { ask } from "../../api.ts";
import type { RelatedSubject, Subject, Who } from "../../api_types.ts";
import { type Contract, insteadOf, openMilestones } from "../../ledger/deal/contract.ts";
import { type Deciders, nextOfDecision } from "../../ledger/deal/decisions.ts";
import { byDeadline, isPossible, type Next } from "../../ledger/deal/next.ts";
import { nextOfOrder, nextOfPayout } from "../../ledger/deal/waiting.ts";
import type { Calendar } from "../../ledger/deal/working_days.ts";
import { publicSubjects } from "../../ledger/public_subjects.ts";
import { relatedTo } from "../../ledger/related.ts";
import { recoveryTasks } from "./recoveries.ts";
import type { Asker, Task } from "./task.ts";
import { titleTasks } from "./titles.ts";

export interface Gathered {
  readonly nowMs: number;
  /** What the organisation is to do, the nearest deadline first. */
  readonly own: readonly Task[];
  /** What it may do, because somebody is late, or as one of several registrars. */
  readonly possible: readonly Task[];
}

interface Parameters extends Calendar {
  readonly record_lifetime_max_ms: string;
}

export async function gatherTasks(who: Who, signal: AbortSignal): Promise<Gathered> {
  const [clock, parameters] = await Promise.all([
    ask<{ ledger_time_ms: string }>("/v1/clock", { signal }),
    ask<Subject<Parameters>>("/v1/subjects/config/parameters", { signal }),
  ]);
  const asker = { who, nowMs: Number(clock.ledger_time_ms), signal };
  const found = await Promise.all([
    contractTasks(asker, parameters.fields),
    orderTasks(asker),
    payoutTasks(asker),
    titleTasks(asker),
    recoveryTasks(who, signal),
    decisionTasks(asker, Number(parameters.fields.record_lifetime_max_ms)),
  ]);
  const tasks = found.flat().sort((one, other) => byDeadline(one.next, other.next));
  const isOwn = ({ next }: Task) => next.who.length > 0 && !isPossible(next);
  return {
    nowMs: asker.nowMs,
    own: tasks.filter(isOwn),
    possible: tasks.filter((task) => !isOwn(task)),
  };
}

async function contractTasks({ who: { oid }, nowMs, signal }: Asker, calendar: Calendar): Promise<Task[]> {
  const contracts = await relatedTo<Contract>(`org/${oid}`, ["contract"], signal, { open: true });
  return contracts.flatMap(({ id, fields }) =>
    openMilestones(fields, nowMs, calendar).flatMap((open) =>
      [open.next, insteadOf(open, fields, nowMs)]
        .filter((next) => next?.who.includes(oid))
        .map((next) => ({
          id,
          next: next as Next,
          about: { kind: "contract", fields, n: open.n } as const,
          title: fields.product,
          party: oid === fields.buyer ? fields.seller : fields.buyer,
          amountMinor: open.milestone.amount_minor,
          currency: fields.currency,
        })),
    ),
  );
}

/** An order names no seller until one accepts. Who holds the right to operate its product finds it until then. */
async function orderTasks({ who: { oid }, nowMs, signal }: Asker): Promise<Task[]> {
  const orders = await relatedTo<Shape<"OrderState">>(`org/${oid}`, ["order"], signal, { open: true });
  return orders.flatMap(({ id, fields }) => {
    const isSeller = fields.buyer !== oid && fields.exchange !== oid;
    const next = nextOfOrder(fields, isSeller ? [oid] : [], nowMs);
    if (!next?.who.includes(oid)) return [];
    return {
      id,
      next,
      about: { kind: "order", fields },
      title: fields.product,
      party: oid === fields.buyer ? fields.seller : fields.buyer,
      amountMinor: fields.total_minor,
      currency: fields.currency,
    };
  });
}

type OpenPayout = RelatedSubject<Shape<"PayoutState">> & Pick<Shape<"PayoutSubject">, "frozen_by">;

/** Beside payee and exchange, a payout is for the bank to read that pays it out. */
async function payoutTasks({ who: { oid, kinds }, signal }: Asker): Promise<Task[]> {
  if (!kinds.includes("bank")) return [];
  const payouts = await relatedTo<Shape<"PayoutState">>(`org/${oid}`, ["payout"], signal, { open: true });
  return payouts.flatMap(({ id, fields, frozen_by: frozenBy }: OpenPayout) => {
    const next = fields.payee === oid ? undefined : nextOfPayout(fields, oid);
    const { amount_minor: amountMinor, currency, payee: party } = fields;
    return next
      ? [{ id, next, about: { kind: "payout", fields, frozenBy }, party, amountMinor, currency }]
      : [];
  });
}

async function decisionTasks({ who: { oid }, nowMs, signal }: Asker, lifetimeMs: number): Promise<Task[]> {
  const read = <Fields>(key: string) => ask<Subject<Fields>>(`/v1/subjects/${key}`, { signal });
  const [chain, configuration, ...lists] = await Promise.all([
    read<{ regulators: string[] }>("config/chain"),
    read<Shape<"Configuration">>("config/voters"),
    ...(["decision", "resolution"] as const).map((kind) =>
      publicSubjects<Shape<"ResolutionState">>(`${kind}/`, signal),
    ),
  ]);
  const voters = (configuration.fields.members ?? []).flatMap(({ role, oid }) =>
    role === "voter" && oid ? [oid] : [],
  );
  const deciders: Deciders = {
    voters: [...new Set(voters)],
    regulators: chain.fields.regulators,
    lifetimeMs,
  };
  return lists.flat().flatMap(({ kind, id, subject, fields }) =>
    nextOfDecision(fields, deciders, nowMs)
      .filter(({ who }) => who.includes(oid))
      .map((next) => ({
        id,
        next,
        about: { kind: kind as "decision" | "resolution", hex: subject.split("/")[1] ?? "" },
        party: fields.proposed_by,
      })),
  );
}
