// A title's state and history, derived from the histories of its subjects (docs/reference/proofs.md, "Title extracts").
// The title page, the extract and verify.html all display this result. cli/proofs/title_story.cpp must derive the same.
import { fromHex } from "../crypto/bytes.ts";
import { objectText } from "../values/object_id.ts";
import { LedgerError } from "../values/problem.ts";
import { isFreeze, type StoryEvent, type StoryFacts, storyEvent } from "./story_event.ts";
import {
  type Events,
  everListed,
  type Fields,
  type Happened,
  keyOf,
  StorySource,
  type StorySteps,
  titleKey,
} from "./story_source.ts";
import { chainOfTitle, type TitleChange, typedEvent } from "./title.ts";
import { dataLists, freezeEvents, titleId } from "./title_freezes.ts";
import { addPrivateFacts } from "./title_records.ts";

export type TitleState =
  "none" | "applied" | "notice" | "refused" | "in_force" | "lapsed" | "revoked" | "deregistered";
export type RightLetter = "H" | "U" | "O";

export interface OtherTitle {
  readonly id: string;
  readonly applicant: string;
  readonly certificate: string;
  readonly valid_to_s: string;
}

export interface TitleStory {
  id: string;
  /** Set if the story is about one right only. */
  right?: RightLetter;
  /** The last moment that it covers. */
  timeMs: number;
  /** The requested date is after the proof, so the story ends earlier. */
  isUnreached: boolean;
  state: TitleState;
  certificate?: { readonly number: string; readonly registrar: string; valid_to_s: string };
  /** Only assets have one. */
  description?: Fields | undefined;
  /** The fields of title/<id>; empty under rules 1. */
  registerEntry: Fields;
  readonly rights: { readonly letter: RightLetter; changes: readonly TitleChange[] }[];
  /** In log order. */
  readonly events: StoryEvent[];
  /** Other titles in force to the same data, by id. */
  readonly others: OtherTitle[];
  /** The ids of all titles that were ever filed for the same data, including this one. */
  sameData: string[];
  /** By organisation code or title id. */
  readonly names: Map<string, string>;
  /** For each organisation: its names with the entries that gave them, and its current one after all entries. */
  readonly nameChanges: Map<string, readonly { readonly entry: number; readonly name: string }[]>;
}

const effect = {
  registered: 601,
  noticeOpened: 801,
  certified: 803,
  refused: 804,
  revoked: 805,
  certificateRevoked: 807,
  retired: 1403,
} as const;
const applicantOf = ({ first }: Events) => first.applicant ?? first.maker ?? "";

/**
 * `subject` is the key of an asset, a product or a right, and is requested first. Every history must end before
 * `beforeMs`, or with the block whose time is `blockMs`, if one of them is given. Throws E_NOT_FOUND if the subject does not exist.
 */
export const titleStory = (subject: string, beforeMs?: number, blockMs?: number): StorySteps<TitleStory> =>
  new StoryReader().derive(subject, beforeMs, blockMs);

/** Later steps refer to the events of earlier ones. */
class StoryReader {
  readonly #source = new StorySource();
  readonly #story: TitleStory = {
    id: "",
    timeMs: 0,
    isUnreached: false,
    state: "none",
    registerEntry: {},
    rights: [],
    events: [],
    others: [],
    sameData: [],
    names: new Map(),
    nameChanges: new Map(),
  };
  readonly #enforcedPledges = new Set<string | undefined>();

  *derive(subject: string, beforeMs?: number, blockMs?: number): StorySteps<TitleStory> {
    const [source, story] = [this.#source, this.#story];
    if (!(yield* source.history(subject)).exists)
      throw new LedgerError("E_NOT_FOUND", `${subject} does not exist`);
    const [kind, hex = "", right] = subject.split("/");
    story.id = kind === "right" ? yield* titleId(source, hex) : titleOfKind(kind, hex);
    if (right) story.right = right as RightLetter;
    story.isUnreached = (beforeMs ?? 0) > source.block.timeMs;
    story.timeMs = blockMs ?? Math.min((beforeMs ?? Infinity) - 1, source.block.timeMs);
    const registered = yield* source.history(titleKey(story.id));
    const entries = yield* source.history(keyOf("title", story.id));
    story.registerEntry = entries.last;
    story.description = registered.all.findLast(({ type }) => type === effect.registered)?.fields.description;
    yield* this.#addObjections(entries);
    yield* this.#addRegistration(registered);
    story.events.push(...(yield* freezeEvents(source, story.id)));
    for (const letter of ["H", "U", "O"] as const) yield* this.#addRight(letter);
    yield* this.#addPledges();
    yield* this.#addLicences(entries);
    yield* this.#addEntries(entries);
    yield* this.#addOthers();
    yield* this.#addNames();
    return story;
  }

  #add({ entry }: Happened, kind: string, facts: StoryFacts, id = "", isOpen = false): StoryEvent {
    const event = storyEvent(entry, kind, facts, id, isOpen);
    this.#story.events.push(event);
    return event;
  }

  #isRunning(endS = "0"): boolean {
    return Number(endS) > Math.floor(this.#story.timeMs / 1000);
  }

  *#addObjections(entries: Events): StorySteps<void> {
    for (const id of everListed(entries, ({ objections }) => objections).keys()) {
      const { all, last } = yield* this.#source.history(keyOf("objection", id));
      let replies = 0;
      for (const event of all) {
        const {
          status,
          decided_by,
          reason,
          document,
          objector,
          ground,
          note,
          evidence,
          answers = [],
        } = event.fields;
        if (status !== "open") {
          this.#add(event, `objection_${status}`, { by: decided_by, reason, document: document?.digest }, id);
        } else if (event.seq === 0) {
          const isOpen = last.status === "open";
          const facts = { by: objector, ground, reason: note, document: evidence?.digest };
          this.#add(
            event,
            "objected",
            { ...facts, ...(isOpen && { decide_by_s: last.decide_by_s }) },
            id,
            isOpen,
          );
        } else if (answers.length > replies) {
          this.#add(
            event,
            "objection_answered",
            { by: answers.at(-1)?.by, reason: answers.at(-1)?.note },
            id,
          );
        }
        replies = answers.length;
      }
    }
  }

  /** An upheld objection ends the application or the certificate in the same entry. */
  #addEnding(event: Happened, kind: TitleState): void {
    const { registrar, reason, note, document } = event.fields;
    const upheld = this.#story.events.find(
      (other) => other.entry === event.entry && other.kind === "objection_upheld",
    );
    this.#add(event, kind, {
      by: upheld?.facts.by ?? registrar,
      ground: reason,
      reason: upheld?.facts.reason ?? note,
      document: document?.digest,
      objection: upheld?.id,
    });
    this.#story.state = kind;
  }

  *#addRegistration(registered: Events): StorySteps<void> {
    const story = this.#story;
    let number: string | undefined;
    for (const event of registered.all) {
      const { seq, type, fields } = event;
      if (seq === 0) {
        this.#add(event, "applied", { by: applicantOf(registered) });
        story.state = "applied";
      } else if (type === effect.registered) {
        this.#add(event, "described", {});
      } else if (type === effect.noticeOpened) {
        this.#add(event, "notice", { by: fields.registrar, until_s: fields.notice_ends_s });
        story.state = "notice";
      } else if (type === effect.refused) {
        this.#addEnding(event, "refused");
      } else if (type === effect.retired) {
        this.#add(event, "retired", {});
        story.state = "refused"; // unless it has a certificate
      } else if (type === effect.certified) {
        number = fields.certificate;
      }
    }
    if (number) yield* this.#addCertificate(number);
  }

  *#addCertificate(number: string): StorySteps<void> {
    const story = this.#story;
    const { all, first } = yield* this.#source.history(`certificate/${number}`);
    story.certificate = { number, registrar: first.registrar ?? "", valid_to_s: "0" };
    for (const event of all) {
      const { seq, type, fields } = event;
      // Holders who deregister a title give no ground. A revocation can still follow.
      if (type === effect.certificateRevoked) {
        this.#addEnding(event, fields.reason ? "revoked" : "deregistered");
        continue;
      }
      story.certificate.valid_to_s = fields.valid_to_s ?? "0";
      const facts = { certificate: number, until_s: story.certificate.valid_to_s };
      this.#add(event, seq === 0 ? "certified" : "renewed", {
        ...facts,
        ...(seq === 0 && { by: first.registrar }),
      });
      story.state = this.#isRunning(fields.valid_to_s) ? "in_force" : "lapsed";
    }
  }

  *#addRight(letter: RightLetter): StorySteps<void> {
    const story = this.#story;
    const { all } = yield* this.#source.history(`${keyOf("right", story.id)}/${letter}`);
    for (const { fields } of all) this.#enforcedPledges.add(fields.pledge);
    const changes = chainOfTitle(all.map(typedEvent));
    if (all.length === 0 || (story.right ?? letter) !== letter) return;
    story.rights.push({ letter, changes });
    for (const event of all) {
      const { from, holders, to = holders, reg_order, pledge } = event.fields;
      const same =
        holders &&
        story.events.find(
          ({ kind, facts }) => kind === "opened" && JSON.stringify(facts.to) === JSON.stringify(to),
        );
      const reason =
        reg_order && story.events.find((other) => other.id === reg_order && isFreeze(other))?.facts.reason;
      if (same) same.facts.rights += letter;
      else
        this.#add(event, changes[event.seq]?.step ?? "", {
          rights: letter,
          from,
          to,
          reg_order,
          pledge,
          reason,
        });
    }
  }

  /** Each event of pledged/<id> is the whole list of open pledges. */
  *#addPledges(): StorySteps<void> {
    const open = new Map<string, StoryEvent>();
    for (const event of (yield* this.#source.history(keyOf("pledged", this.#story.id))).all) {
      const ended = new Map(open);
      for (const { pledge = "", right, holder, lender, ppm } of event.fields.pledges ?? []) {
        const rights = right === "holding" ? "H" : right === "use" ? "U" : "O";
        if (!ended.delete(pledge) && (this.#story.right ?? rights) === rights)
          open.set(pledge, this.#add(event, "pledged", { rights, holder, lender, ppm }, pledge, true));
      }
      for (const [id, pledged] of [...ended].sort(([a], [b]) => (a < b ? -1 : 1))) {
        pledged.isOpen = false;
        this.#add(
          event,
          this.#enforcedPledges.has(id) ? "pledge_enforced" : "pledge_released",
          { ...pledged.facts },
          id,
        );
        open.delete(id);
      }
    }
  }

  *#addLicences(entries: Events): StorySteps<void> {
    for (const id of everListed(entries, ({ lent }) => lent?.map(({ grant = "" }) => grant)).keys()) {
      const [granted, ...endings] = (yield* this.#source.history(keyOf("grant", id))).all;
      if (!granted) continue;
      const {
        licensor,
        licensee,
        royalty_ppm,
        terms: { acts, purposes, exclusivity, to_s } = {},
      } = granted.fields;
      const isOpen =
        endings.length === 0 && this.#isRunning(entries.last.lent?.find(({ grant }) => grant === id)?.to_s);
      this.#add(
        granted,
        "licensed",
        { by: licensor, licensee, royalty_ppm, acts, purposes, exclusivity, until_s: to_s },
        id,
        isOpen,
      );
      for (const event of endings)
        this.#add(
          event,
          "licence_ended",
          { by: event.fields.ended_by, reason: event.fields.ended_because },
          id,
        );
    }
  }

  /** Proves the time of each event, and adds the contents of the records. */
  *#addEntries(entries: Events): StorySteps<void> {
    const { events, rights } = this.#story;
    const requests = everListed(entries, ({ title_requests }) => title_requests);
    for (const [id, entry] of requests)
      if (entries.last.title_requests?.includes(id))
        events.push(storyEvent(entry, "requested", {}, id, true));
    const entryAt = yield* this.#source.entries([...requests.values(), ...events.map(({ entry }) => entry)]);
    const made = new Map([...requests].map(([id, entry]) => [id, entryAt(entry)]));
    for (const event of events.sort((a, b) => a.entry - b.entry)) {
      event.timeMs = entryAt(event.entry).timeMs;
      yield* addPrivateFacts(this.#source, event, entryAt(event.entry), (id) => made.get(id));
    }
    for (const right of rights)
      right.changes = right.changes.map((change) => ({
        ...change,
        timeMs: BigInt(entryAt(Number(change.entry)).timeMs),
      }));
  }

  *#addOthers(): StorySteps<void> {
    const lists = (yield* dataLists(this.#source, this.#story.id)).filter(({ until }) => until === Infinity);
    this.#story.sameData = lists.flatMap(({ history }) => [
      ...everListed(history, ({ assets }) => assets).keys(),
    ]);
    const ids = new Set(lists.flatMap(({ history }) => history.last.assets ?? []));
    ids.delete(this.#story.id);
    for (const id of [...ids].sort()) {
      const other = yield* this.#source.history(keyOf("asset", id));
      const last = other.all.findLast(({ type }) => type === effect.certified || type === effect.revoked);
      const { certificate = "", valid_to_s = "0" } = last?.fields ?? {};
      if (this.#isRunning(valid_to_s))
        this.#story.others.push({ id, applicant: applicantOf(other), certificate, valid_to_s });
    }
  }

  *#addNames(): StorySteps<void> {
    const { id, others, events, names, nameChanges } = this.#story;
    const ids = [
      id,
      ...others.flatMap((other) => [other.id, other.applicant]),
      ...events.flatMap(({ facts }) => partiesIn(facts)),
    ];
    for (const one of new Set(ids)) {
      if (!one) continue;
      const isTitle = /^(as|pd)-/.test(one);
      const { all, value } = yield* this.#source.history(isTitle ? titleKey(one) : `org/${one}`);
      const given = all.flatMap(({ entry, fields }) => {
        const name = fields.profile?.name ?? fields.description?.title ?? fields.title;
        return name ? { entry, name } : [];
      });
      names.set(one, given.at(-1)?.name ?? "");
      if (isTitle || given.length === 0) continue;
      const name = value.profile?.name;
      nameChanges.set(one, name ? [...given, { entry: Infinity, name }] : given);
    }
  }
}

function partiesIn({
  by,
  source,
  from,
  holder,
  lender,
  licensee,
  registrar,
  on_behalf,
  to = [],
  signers = [],
}: StoryFacts) {
  return [
    by,
    source,
    from,
    holder,
    lender,
    licensee,
    registrar,
    on_behalf,
    ...to.map(({ oid }) => oid),
    ...signers,
  ];
}

function titleOfKind(kind: string | undefined, hex: string): string {
  return objectText(kind === "product" ? "product" : "asset", fromHex(hex) ?? new Uint8Array());
}
