// What proves a case, and the one file that has it all: bundles, one behind the other, as verify.html takes them.

import { askForText } from "../../api.ts";
import type { History } from "../../ledger/history.ts";
import { momentsOf, namedIn } from "../../proof/details.ts";
import { agreesWith, agreesWithHistory } from "../../proof/same.ts";
import type { ProofState } from "../../proof/use_proof.ts";
import type { Checkable } from "../../proof/use_proofs.ts";
import type { CaseRecord } from "./load.ts";

export function proofsOf(record: CaseRecord): Checkable[] {
  const { deals, orders } = record;
  return [
    ...historiesIn(record).map((history) => ({
      href: `/v1/proofs/${history.subject}?history=1`,
      agrees: agreesWithHistory(history),
    })),
    ...[...orders, ...deals].map((one) => ({
      href: `/v1/proofs/${one.subject}`,
      agrees: agreesWith(one),
    })),
  ];
}

function historiesIn({ titles, made, objections }: CaseRecord): History[] {
  const ofTitles = titles.flatMap(({ register: { registration, certificate, title, rights, lists } }) => [
    registration,
    ...rights.map(({ history }) => history),
    ...(certificate ? [certificate] : []),
    ...(title ? [title] : []),
    ...lists,
  ]);
  const all = [
    ...ofTitles,
    ...made.map(({ history }) => history),
    ...objections.map(({ history }) => history),
  ];
  // Titles to the same data have one list.
  return [...new Map(all.map((history) => [history.subject, history])).values()];
}

/** Beyond that, events in the file stand without their time and organisations with their codes alone. */
const mostBeside = 500;

/** The proofs that hold or accuse, and beside them names, and when the events were posted. */
export async function fileOf(record: CaseRecord, found: readonly ProofState[]): Promise<string> {
  const files = found.flatMap((one) => ("file" in one ? [one] : []));
  const shown = files.flatMap(({ checked: { proven } }) =>
    proven ? [proven.fields ?? {}, proven.events.map(({ fields }) => fields ?? {})] : [],
  );
  const names = namedIn(shown.flat()).filter((subject) => subject.startsWith("org/"));
  const beside = [...names.map((subject) => `/v1/proofs/${subject}`), ...momentsOf(historiesIn(record))];
  const texts: string[] = files.map(({ file }) => file);
  // One after the other, since nodes refuse those who ask for much at once.
  for (const path of beside.slice(0, mostBeside)) texts.push(await askForText(path).catch(() => ""));
  return texts.join("");
}
