// Tells a client every lie, in every situation, and reports the results that are neither true nor clean failures.
import { createHash } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { type Answer, additions, type Result, untruths, withNames } from "./answer.ts";
import { type Lie, liesAbout, type Recordings, replaying } from "./lies.ts";
import { type Exchange, honestly, type Tamper } from "./proxy.ts";
import { ageLimitMs, type Moment, type World } from "./world.ts";

/** Reads once, on a clock that is `laterMs` ahead. Successive calls share a home or a browser's storage. */
export type Reader = (laterMs: number) => Promise<Result>;

export interface Client {
  readonly name: string;
  /** Clients of one kind share the code that checks age and consistency. */
  readonly kind: string;
  /** Clients of one family, such as a page for two titles, share the code that presents a response. */
  readonly family: string;
  /** Texts in the verified part of the honest answer, so that marking everything as unverified cannot pass. */
  readonly proves: readonly string[];
  /** The answer concerns a saved file or a past event, which is true at any age. */
  readonly isTimeless?: boolean;
  /**
   * A read takes about a second, so a family hears each lie once, and single fields are altered only in the responses to
   * an undisturbed first read.
   */
  readonly isSlow?: boolean;
  /** The answer is a single value or a stream, and claims no proof in words. */
  readonly isUndated?: boolean;
  /** Lies that leave the result true in a way that the comparison cannot see. */
  readonly cannotNotice?: RegExp;
  /** Lies about a list whose completeness the client declares unproven. They may remove lines, but not add any. */
  readonly mayOmit?: RegExp;
  /** Returns a reader that remembers no checkpoint. */
  open(world: World): Promise<Reader>;
}

interface Situation {
  readonly remembers?: Moment;
  /** The node replays this moment. */
  readonly serves?: Moment;
  readonly laterMs?: number;
  /** The moments whose answers are acceptable. */
  readonly allows: readonly Moment[];
}

/** Clients look up the age limit only for a proof older than 10 s. Their requests must not depend on the test's speed. */
const usualAgeMs = 11_000;

const heading = /\bas of |checkpoint|\.block\.time_?ms/i;

const anyMoment = ["now", "earlier", "fork"] as const;
const situations: Readonly<Record<string, Situation>> = {
  "first read": { allows: anyMoment },
  "after an earlier read": { remembers: "earlier", allows: anyMoment },
  "node behind": { remembers: "now", serves: "earlier", allows: ["now"] },
  "node restored": { remembers: "fork", allows: ["fork"] },
  "node forked": { remembers: "now", serves: "fork", allows: ["now"] },
  expired: { laterMs: ageLimitMs + 3_600_000, allows: [] },
};

const { CIRCULA_LIES: only = "", CIRCULA_SEED: seed = "1", CIRCULA_ONE_LIE_IN: oneIn = "1" } = process.env;
const isChosen = (name: string) =>
  new RegExp(only).test(name) &&
  createHash("sha256").update(`${seed} ${name}`).digest().readUInt32BE() % Number(oneIn) === 0;

const pathOf = ({ target }: Exchange) => target.split("?")[0];
const without = (traffic: readonly Exchange[], known: readonly Exchange[]) =>
  traffic.filter((exchange) => !known.some((other) => pathOf(other) === pathOf(exchange)));

const together =
  (lies: readonly Lie[], node: Tamper): Tamper =>
  (exchange) =>
    lies.reduce((reply, { tamper }) => tamper({ ...exchange, reply }), node(exchange));

interface Outcome {
  readonly result: Result;
  readonly traffic: readonly Exchange[];
}
type Survived = Outcome & { readonly lie: Lie };

const crashed = (fault: unknown): Outcome => ({
  result: { verified: [`${fault}`], unverified: [] },
  traffic: [],
});

const told = new Set<string>();
const recordings: Record<Moment, Exchange[]> = { earlier: [], fork: [], now: [] };

export class Trial {
  readonly truths = new Map<Moment, { answer: Answer; traffic: Exchange[] }>();
  readonly faults: string[] = [];
  lies = 0;
  readonly #client: Client;
  readonly #world: () => World;

  constructor(client: Client, world: () => World) {
    this.#client = client;
    this.#world = world;
  }

  /** Records the honest answer, while the chain is at `moment`. */
  async record(moment: Moment): Promise<void> {
    const { result, traffic } = await this.#read({ allows: [] }, honestly);
    if ("failed" in result) this.faults.push(`fails with an honest node (${moment}): ${result.failed}`);
    else this.truths.set(moment, { answer: result, traffic });
    recordings[moment].push(...traffic);
  }

  async run(): Promise<void> {
    if (this.faults.length > 0) return;
    const proven = this.truths.get("now")?.answer.verified.join("\n") ?? "";
    for (const text of this.#client.proves)
      if (!proven.includes(text)) this.faults.push(`the verified part of the honest answer lacks "${text}"`);
    if (!this.#client.isTimeless && !this.#client.isUndated && !heading.test(proven))
      this.faults.push("the honest answer does not name its checkpoint");
    for (const [about, situation] of Object.entries(situations)) {
      const isFirst = about === "first read";
      if (this.#client.isTimeless && !isFirst) continue;
      const node = situation.serves ? this.#replaying(situation.serves) : honestly;
      const plain = await this.#judge(about, situation, node);
      const mustAnswer = situation.allows === anyMoment;
      if (mustAnswer && plain.verdict === "failed") this.faults.push(`${about}: fails with an honest node`);
      if (plain.verdict === "false") continue;
      // Memory only adds requests to those of a first read.
      const known = mustAnswer && !isFirst ? (this.truths.get("now")?.traffic ?? []) : [];
      for (const batch of this.#untold(about, about, without(plain.traffic, known))) {
        for (const { lie, ...after } of await this.#tell(batch, situation, node, plain)) {
          // A client that survives a lie may have fallen back on other requests.
          for (const next of this.#untold(about, lie.name, without(after.traffic, plain.traffic)))
            await this.#tell(next, situation, together([lie], node), after);
        }
      }
    }
  }

  /**
   * Most fields do not concern a client, so a batch is split only if it changes the result or the requests. Returns the
   * single lies that the client survived.
   */
  async #tell(lies: Lie[], situation: Situation, node: Tamper, plain: Outcome): Promise<Survived[]> {
    const [lie] = lies;
    if (lie && lies.length === 1) {
      const { verdict, ...outcome } = await this.#judge(lie.name, situation, together(lies, node));
      return verdict === "true" ? [{ lie, ...outcome }] : [];
    }
    const { result, traffic } = await this.#read(situation, together(lies, node)).catch(crashed);
    if (isDeepStrictEqual(result, plain.result) && without(traffic, plain.traffic).length === 0) return [];
    const parts =
      lies.length > 4
        ? [lies.slice(0, lies.length >> 1), lies.slice(lies.length >> 1)]
        : lies.map((one) => [one]);
    const survived: Survived[] = [];
    for (const part of parts) survived.push(...(await this.#tell(part, situation, node, plain)));
    return survived;
  }

  /** The chosen lies about `traffic` that are new in `situation`, in batches. */
  #untold(situation: string, about: string, traffic: readonly Exchange[]): Lie[][] {
    const batches = new Map<string, Lie[]>();
    for (const lie of liesAbout(traffic, this.#recordings())) {
      const own = lie.sharedBy === "name" && this.#client.isSlow ? "family" : lie.sharedBy;
      const sharedBy = situation === "first read" ? own : "kind";
      const key = `${this.#client[sharedBy]}, ${situation}, ${lie.name}`;
      const name = `${about}, ${lie.name}`;
      // A client compares only signed checkpoints with its memory, and the other situations alter those.
      if (lie.isPartial && situation.startsWith("node ")) continue;
      if (lie.isPartial && this.#client.isSlow && about !== "first read") continue;
      if (told.has(key) || this.#client.cannotNotice?.test(lie.name)) continue;
      told.add(key);
      if (!isChosen(`${this.#client.name}, ${name}`)) continue;
      this.lies++;
      const batch = lie.batch ?? name;
      batches.set(batch, [...(batches.get(batch) ?? []), { ...lie, name }]);
    }
    return [...batches.values()];
  }

  /** This client's own responses come first. */
  #recordings(): Recordings {
    const of = (moment: Moment) => [...(this.truths.get(moment)?.traffic ?? []), ...recordings[moment]];
    return { earlier: of("earlier"), fork: of("fork"), now: of("now") };
  }

  #replaying(moment: Moment): Tamper {
    return moment === "now" ? honestly : replaying(this.#recordings()[moment]);
  }

  async #read({ remembers, laterMs = usualAgeMs }: Situation, tamper: Tamper) {
    const read = await this.#client.open(this.#world());
    if (remembers) {
      const { result } = await this.#world().proxy.during(this.#replaying(remembers), () => read(usualAgeMs));
      if ("failed" in result) throw new Error(`cannot read the replayed moment: ${result.failed}`);
    }
    const { result, traffic } = await this.#world().proxy.during(tamper, () => read(laterMs));
    if ("failed" in result) return { result, traffic };
    const verified = result.verified.map((line) => withNames(line, this.#world().names));
    return { result: { ...result, verified }, traffic };
  }

  async #judge(name: string, situation: Situation, tamper: Tamper) {
    const { result, traffic } = await this.#read(situation, tamper).catch(crashed);
    if ("failed" in result) return { verdict: "failed", result, traffic } as const;
    const [closest = ["no answer is acceptable", ...result.verified]] = [...this.truths]
      .filter(([moment]) => situation.allows.includes(moment))
      .map(([, { answer }]) => (this.#client.mayOmit?.test(name) ? additions : untruths)(result, answer))
      .sort((a, b) => a.length - b.length);
    if (closest.length === 0) return { verdict: "true", result, traffic } as const;
    this.faults.push([name, ...closest.slice(0, 6)].join("\n    "));
    return { verdict: "false", result, traffic } as const;
  }
}
