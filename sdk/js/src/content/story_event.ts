// One event in a title's story. The names are those of "story_events" and "story_facts" in words.json.
import type { Fields } from "./story_source.ts";

type Text =
  | "answer_by_s"
  | "by"
  | "certificate"
  | "contract"
  | "currency"
  | "data"
  | "decide_by_s"
  | "document"
  | "exclusivity"
  | "from"
  | "ground"
  | "holder"
  | "lender"
  | "licensee"
  | "objection"
  | "on_behalf"
  | "pledge"
  | "price_minor"
  | "reason"
  | "record"
  | "reg_order"
  | "registrar"
  | "request_record"
  | "rights"
  | "secured_minor"
  | "source"
  | "until_s";

export type StoryFacts = { [Name in Text]?: string | undefined } & {
  [Name in "acts" | "purposes" | "remaining" | "signers"]?: readonly string[] | undefined;
} & {
  to?: readonly Fields[] | undefined;
  ppm?: number | undefined;
  royalty_ppm?: number | undefined;
  with_products?: boolean | undefined;
  /** The node did not disclose a record or an effect of the event. */
  undisclosed?: true;
};

export interface StoryEvent {
  readonly entry: number;
  readonly kind: string;
  /** Of the objection, regulatory order, pledge, licence or request. */
  readonly id: string;
  readonly facts: StoryFacts;
  /** It still burdens the title at the story's time. */
  isOpen: boolean;
  timeMs: number;
}

export function storyEvent(
  entry: number,
  kind: string,
  facts: StoryFacts,
  id = "",
  isOpen = false,
): StoryEvent {
  return { entry, kind, id, facts, isOpen, timeMs: 0 };
}

export const isFreeze = ({ kind }: StoryEvent) => kind === "frozen" || kind === "recalled";
