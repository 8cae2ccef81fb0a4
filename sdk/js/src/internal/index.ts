// `circula/internal`: for the web UI only. The package does not export it, so these names may change.

export { chainIdIn } from "../client/chain_memory.ts";
export { readCurrentProof } from "../client/current_proof.ts";
export { type ProofPosition, positionOf } from "../client/proof_position.ts";
export { answersPath, isKeyOf } from "../client/requested.ts";
export { isFreeze, type StoryEvent } from "../content/story_event.ts";
export { type StoryEntry, type SubjectHistory, storyEntries, titleKey } from "../content/story_source.ts";
export { typedEvent } from "../content/title.ts";
export {
  type OtherTitle,
  type TitleState,
  type TitleStory,
  titleStory,
} from "../content/title_story.ts";
export { type StoryPart, type StoryRow, storyLabel, storyRows } from "../documents/story_values.ts";
export { entryProofsMax } from "../proof/entry_proofs.ts";
export { type BankRow, bankRowClassifier } from "../tables/bank_rows.ts";
export { simplified } from "../tables/scripts.ts";
export { originInLink } from "../values/connector_origin.ts";
export { makeExtract } from "../verify/make_document.ts";
export { verifyEntries } from "../verify/verify.ts";
