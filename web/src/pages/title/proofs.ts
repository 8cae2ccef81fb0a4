import type { History } from "../../ledger/history.ts";
import { until } from "../../ledger/history.ts";
import { historyProof, valueProof } from "../../proof/same.ts";
import type { Checkable } from "../../proof/use_proofs.ts";
import { dayAfter, startOf } from "./day.ts";
import type { Register } from "./register.ts";

export function historiesOf({
  registration,
  rights,
  certificate,
  title,
  pledges,
  lists,
}: Register): History[] {
  const all = [registration, ...rights.map(({ history }) => history), certificate, title, pledges, ...lists];
  return all.filter((history) => history !== undefined);
}

/** The histories that a dated extract covers. */
export const holdingHistories = ({ rights, pledges }: Register): History[] => [
  ...rights.map(({ history }) => history),
  ...(pledges ? [pledges] : []),
];

/** The holders follow from every earlier change, so the proven period starts at time 0. */
export const datedProofPath = ({ subject }: History, day: string) =>
  `/v1/proofs/${subject}?from=1970-01-01T00:00:00Z&to=${dayAfter(day)}`;

/** Complete histories and, for a past day, the last change of each right by the end of that day. */
export function titleProofs(register: Register, pastDay: string | undefined): Checkable[] {
  const { recalls, protection } = register;
  const values = [...recalls.values(), ...(protection ? [protection.state, ...protection.bases] : [])];
  const complete = [...historiesOf(register).map(historyProof), ...values.map(valueProof)];
  if (!pastDay) return complete;
  const dated = holdingHistories(register).map((history): Checkable => {
    const last = until(history, startOf(dayAfter(pastDay)) - 1).at(-1);
    return {
      href: datedProofPath(history, pastDay),
      agrees: ({ events }) => (events.at(-1)?.index === last?.index ? "same" : "other"),
    };
  });
  return [...complete, ...dated];
}
