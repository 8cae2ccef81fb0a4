// A title's story as labelled rows, for title.html and the web UI. cli/proofs/story_rows.cpp must produce the same.
import type { StoryFacts } from "../content/story_event.ts";
import type { Fields } from "../content/story_source.ts";
import type { TitleStory } from "../content/title_story.ts";
import { storyWords } from "../generated/story_words.ts";
import { amountText } from "../values/amount.ts";
import { lastValidText } from "../values/time.ts";
import { type DocumentLanguage, word } from "../values/words.ts";
import { dayText, minuteText, shareText } from "./texts.ts";
import { visibleText } from "./visible_text.ts";

/** In the order of display. */
const factForms = {
  rights: "rights",
  source: "named",
  data: "code",
  from: "named",
  to: "holders",
  holder: "named",
  lender: "named",
  licensee: "named",
  ppm: "share",
  price_minor: "amount",
  secured_minor: "amount",
  royalty_ppm: "share",
  contract: "code",
  certificate: "code",
  reg_order: "code",
  pledge: "code",
  objection: "code",
  by: "named",
  registrar: "named",
  ground: "term",
  reason: "quoted",
  acts: "term",
  purposes: "term",
  exclusivity: "term",
  with_products: "flag",
  until_s: "end",
  decide_by_s: "end",
  answer_by_s: "end",
  remaining: "code",
  signers: "named",
  on_behalf: "named",
  undisclosed: "flag",
  document: "code",
  request_record: "code",
  record: "code",
  national_no: "quoted",
  restrictions: "quoted",
  beside_because: "quoted",
  remarks: "quoted",
} as const;
type Fact = keyof typeof factForms;
type Facts = { readonly [Name in Fact]?: unknown } & Pick<StoryFacts, "currency">;

export type StoryPart = {
  readonly text?: string;
  readonly quoted?: string;
  readonly code?: string;
  readonly party?: { readonly id: string; readonly name: string; readonly now?: string };
  readonly share?: string;
};
export type StoryRow = {
  readonly fact: Fact;
  readonly label: string;
  readonly parts: readonly (StoryPart & { readonly more: boolean })[];
};

/** A label from one of the lists "story_…" in words.json. */
export function storyLabel(
  language: DocumentLanguage,
  list: "events" | "facts" | "notes" | "states" | "terms",
  name: string,
  otherwise = name,
): string {
  const labels: Readonly<Record<string, string>> = storyWords[language][`story_${list}`];
  return labels[name] ?? otherwise;
}

/** An organisation has its name at that entry, by default the story's last, and its current name if that differs. */
function partyOf({ names, nameChanges }: TitleStory, id: string, at = Number.MAX_VALUE) {
  const changes = nameChanges.get(id) ?? [];
  const name = (changes.findLast(({ entry }) => entry <= at) ?? changes[0])?.name ?? names.get(id) ?? "";
  const now = changes.at(-1)?.name ?? name;
  return { id, name: visibleText(name), ...(now !== name && { now: visibleText(now) }) };
}

function partOf(
  story: TitleStory,
  language: DocumentLanguage,
  fact: Fact,
  value: unknown,
  currency = "",
  entry?: number,
): StoryPart {
  const text = String(value);
  const term = (name: string) => storyLabel(language, "terms", name, word(language, "terms", name));
  switch (factForms[fact]) {
    case "named":
      return { party: partyOf(story, text, entry) };
    case "holders": {
      const { oid = "", ppm = 0 } = value as Fields;
      return { party: partyOf(story, oid, entry), share: shareText(ppm) };
    }
    case "rights":
      return { text: word(language, "rights", text) };
    case "share":
      return { text: shareText(Number(value)) };
    case "amount":
      return { text: text === "0" ? term("no_price") : amountText(BigInt(text), currency) };
    case "end":
      return { text: lastValidText(BigInt(text)) };
    case "term":
      return { text: fact === "purposes" ? word(language, "purposes", text) : term(text) };
    case "flag":
      return { text: term(fact) };
    case "quoted":
      return { quoted: visibleText(text) };
    case "code":
      return { code: text };
  }
}

export function storyRows(
  story: TitleStory,
  facts: Facts,
  language: DocumentLanguage,
  entry?: number,
): StoryRow[] {
  return (Object.keys(factForms) as Fact[]).flatMap((fact) => {
    const value = facts[fact];
    if (value === undefined) return [];
    const items = fact === "rights" ? [...String(value)] : [value].flat();
    const parts = items.map((item, at) => ({
      ...partOf(story, language, fact, item, facts.currency, entry),
      more: at + 1 < items.length,
    }));
    return { fact, label: storyLabel(language, "facts", fact), parts };
  });
}

/** The values of title.html. */
export function storyValues(story: TitleStory, language: DocumentLanguage) {
  const { state, certificate, description, events } = story;
  const { national_no, restrictions, beside_because, remarks } = story.registerEntry;
  const validity = {
    certificate: certificate?.number,
    registrar: certificate?.registrar,
    until_s: certificate?.valid_to_s,
  };
  const history = events.map(({ timeMs, entry, kind, id, facts }) => ({
    day: dayText(BigInt(timeMs)),
    minute: minuteText(BigInt(timeMs)),
    entry: String(entry),
    event: storyLabel(language, "events", kind),
    reference: id,
    rows: storyRows(story, facts, language, entry),
  }));
  return {
    object: partyOf(story, story.id),
    state: storyLabel(language, "states", state),
    open: story.isUnreached,
    has_data: description?.content?.digest !== undefined,
    salted: description?.content?.salted,
    over: certificate && state !== "in_force",
    unproven: storyLabel(language, "notes", "unproven"),
    only: story.right && word(language, "rights", story.right),
    particulars: storyRows(
      story,
      { ...validity, national_no, restrictions, beside_because, remarks },
      language,
    ),
    rights: story.rights.map(({ letter, changes }) => ({
      right: word(language, "rights", letter),
      holders: (changes.at(-1)?.after ?? []).map((holder) => partOf(story, language, "to", holder)),
    })),
    charges: history.filter((_, at) => events[at]?.isOpen),
    history,
    others: story.others.map(({ id, applicant }) => ({
      other: partyOf(story, id),
      applicant: partyOf(story, applicant),
    })),
  };
}
