import type { Shape } from "circula";
import { subjectFields } from "../ledger/queries.ts";
import type { RequestFields } from "./stage.ts";

/** A request does not copy its entry's sharing conditions, so these are the current ones. */
export async function loadConditions({ catalogue }: RequestFields, signal: AbortSignal) {
  const entry = await subjectFields<Shape<"CatalogueState">>(`catalogue/${catalogue}`, signal);
  return entry?.content?.conditions;
}
