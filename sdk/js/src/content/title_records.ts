// The facts that only a title's private records and effects contain: signers, prices and deciders.
// cli/proofs/title_records.cpp must find the same.
import type { StoryEvent, StoryFacts } from "./story_event.ts";
import { type Fields, keyOf, type StoryEntry, type StorySource, type StorySteps } from "./story_source.ts";

const decidedByAuthor = ["pledge_released", "pledge_enforced", "revoked", "deregistered"];
/** The public effects of other events already name the organisation that acted. */
const signedEvents = ["transferred", "surrendered", "seized", "enforced", "pledged", ...decidedByAuthor];

/** Lists each organisation once. Returns the author's. */
function* addSigners(
  source: StorySource,
  { keys, onBehalf }: NonNullable<StoryEntry["record"]>,
  facts: StoryFacts,
): StorySteps<string | undefined> {
  const owners: string[] = [];
  for (const key of keys) owners.push((yield* source.history(`key/${key}`)).first.oid ?? "");
  facts.signers = [...new Set([...(facts.signers ?? []), ...owners])];
  if (onBehalf) facts.on_behalf = onBehalf;
  return owners[0];
}

function termsOf({ transfer = {}, open = {}, release, enforce }: Fields, kind: string): StoryFacts {
  if (kind === "transferred")
    return {
      price_minor: transfer.price_minor ?? "0",
      currency: transfer.currency,
      contract: transfer.contract,
    };
  if (kind === "pledged") return { secured_minor: open.secured_minor, currency: open.currency };
  return kind.startsWith("pledge_") ? { document: (release ?? enforce)?.document?.digest } : {};
}

/** `requestOf` returns the entry in which a title request was made. */
export function* addPrivateFacts(
  source: StorySource,
  { kind, id, facts }: StoryEvent,
  entry: StoryEntry,
  requestOf: (id: string) => StoryEntry | undefined,
): StorySteps<void> {
  facts.record = entry.recordId;
  if (kind === "requested" || kind === "seized") {
    // A seizure after a notice period has no record.
    const prefix = kind === "seized" ? "seizure/" : keyOf("title_request", id);
    const fields = entry.effects.find(({ subject }) => subject.startsWith(prefix))?.fields;
    const { by, regulator, registrar, answer_by_s, seize } = fields ?? {};
    Object.assign(
      facts,
      fields
        ? { by: regulator ?? by, registrar, answer_by_s, document: seize?.document?.digest }
        : { undisclosed: true },
    );
  }
  if (!signedEvents.includes(kind)) return;
  // A request that the registrar answers later has the terms, and the signatures of the parties.
  const request = requestOf(entry.record?.body.answer?.title_request ?? "");
  if (request?.record) {
    facts.request_record = request.recordId;
    yield* addSigners(source, request.record, facts);
  }
  if (entry.record) {
    const author = yield* addSigners(source, entry.record, facts);
    if (decidedByAuthor.includes(kind)) facts.by ??= author;
  }
  const terms = (request ?? entry).record;
  if (terms) Object.assign(facts, termsOf(terms.body, kind));
  if (entry.recordId && !(terms && entry.record)) facts.undisclosed = true;
}
