// Loads a title's story from proofs. The SDK derives it, as it does for an extract.

import { LedgerError } from "circula";
import {
  entryProofsMax,
  type StoryEntry,
  type SubjectHistory,
  type TitleStory,
  titleKey,
  titleStory,
} from "circula/internal";
import { ApiProblem, invalidProof } from "../api.ts";
import { type HistoryRow, historyOf } from "../ledger/history.ts";
import { ledgerTime, rulesInForce } from "../ledger/queries.ts";
import { type FetchedProof, fetchProof, inWorker, withPolicy } from "../proof/check.ts";
import { type ProofState, stateOf } from "../proof/use_proof.ts";
import { dayAfter, startOf } from "./day.ts";

interface Source {
  history(subject: string): Promise<SubjectHistory>;
  entries(indexes: readonly number[]): Promise<StoryEntry[]>;
}

export interface LoadedStory {
  readonly story: TitleStory;
  /** One for each proof or, if the story is only the node's report, the reason. */
  readonly proofs: readonly ProofState[];
}

/** `day` limits the story to the end of that day. If no proof is available, the result is marked as not checked. */
export async function loadStory(
  id: string,
  day: string | undefined,
  signal: AbortSignal,
): Promise<LoadedStory> {
  const proven = new ProvenSource(day, signal);
  try {
    return { story: await derive(id, day, proven), proofs: proven.proofs };
  } catch (fault) {
    const last = proven.proofs.at(-1);
    if (last?.state !== "not-checked") throw fault;
    return { story: await derive(id, day, await reportedSource(day, signal)), proofs: [last] };
  }
}

/** The proof files of an extract. A download continues if the user leaves the page. */
export async function storyProofs(id: string, day: string | undefined): Promise<string[]> {
  const proven = new ProvenSource(day, undefined);
  await derive(id, day, proven);
  return proven.proofs.flatMap((proof) => ("file" in proof ? proof.file : []));
}

const endOf = (day: string | undefined) => (day ? startOf(dayAfter(day)) : undefined);

async function derive(id: string, day: string | undefined, source: Source): Promise<TitleStory> {
  try {
    const steps = titleStory(titleKey(id), endOf(day));
    let step = steps.next();
    while (!step.done) {
      const { value } = step;
      step = steps.next(await (typeof value === "string" ? source.history(value) : source.entries(value)));
    }
    return step.value;
  } catch (fault) {
    if (!(fault instanceof LedgerError)) throw fault;
    throw new ApiProblem({ ...invalidProof, code: fault.code, detail: fault.message });
  }
}

class ProvenSource implements Source {
  readonly proofs: ProofState[] = [];
  readonly #day: string | undefined;
  readonly #signal: AbortSignal | undefined;
  #last: SubjectHistory | undefined;

  constructor(day: string | undefined, signal: AbortSignal | undefined) {
    this.#day = day;
    this.#signal = signal;
  }

  async history(subject: string): Promise<SubjectHistory> {
    const query = this.#day ? `from=1970-01-01T00:00:00Z&to=${dayAfter(this.#day)}` : "history=1";
    try {
      const { proven, position } = await this.#check(
        fetchProof(`/v1/proofs/${subject}?${query}`, this.#signal),
      );
      if (!proven || !position?.block) throw new ApiProblem(invalidProof);
      this.#last = {
        exists: proven.version !== "0",
        events: proven.events,
        value: proven.fields,
        block: position.block,
      };
      return this.#last;
    } catch (fault) {
      // A node may withhold an organisation's name. Its code still identifies it.
      if (!(subject.startsWith("org/") && isWithheld(fault) && this.#last)) throw fault;
      this.proofs.pop();
      return { ...this.#last, events: [] };
    }
  }

  async entries(indexes: readonly number[]): Promise<StoryEntry[]> {
    const found: StoryEntry[] = [];
    // A large response ends early.
    while (found.length < indexes.length) {
      const wanted = indexes.slice(found.length, found.length + entryProofsMax);
      const { entries = [] } = await this.#check(
        fetchProof(
          `/v1/receipts?kind=seizure,title_request&entries=${wanted.join()}`,
          this.#signal,
          checkEntries,
        ),
        ({ checked: { entries: given = [] } }) =>
          given.length > 0 && given.every(({ index }, at) => index === wanted[at]),
      );
      found.push(...entries);
    }
    return found;
  }

  async #check(fetching: Promise<FetchedProof>, isAnswer = (_: FetchedProof) => true) {
    const proof = await fetching.catch((fault) => {
      if (fault instanceof ApiProblem)
        this.proofs.push({ state: "not-checked", why: isWithheld(fault) ? "withheld" : "noProof" });
      throw fault;
    });
    const state = stateOf(proof.file, proof.checked, isAnswer(proof));
    this.proofs.push(state);
    if (state.state !== "matches") throw new ApiProblem(invalidProof);
    return proof.checked;
  }
}

const checkEntries = (file: string) => withPolicy((policy) => inWorker("entries", file, policy));
const isWithheld = (fault: unknown) => fault instanceof ApiProblem && fault.problem.code === "E_WITHHELD";

async function reportedSource(day: string | undefined, signal: AbortSignal): Promise<Source> {
  const [timeMs, rules] = await Promise.all([ledgerTime(signal), rulesInForce(signal)]);
  const seen: HistoryRow[] = [];
  return {
    async history(subject) {
      const history = await historyOf(subject, signal);
      const events = history?.rows.filter(({ time_ms }) => Number(time_ms) < (endOf(day) ?? Infinity)) ?? [];
      seen.push(...events);
      return { exists: history !== undefined, events, block: { logSize: Infinity, timeMs, rules } };
    },
    entries: async () =>
      seen.map(({ index, time_ms, record }) => ({
        index: Number(index),
        timeMs: Number(time_ms),
        recordId: record,
        effects: [],
      })),
  };
}
