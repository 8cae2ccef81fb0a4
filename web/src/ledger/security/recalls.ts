// A recall is an ordinary freeze with a recall/ subject of the same id.
import type { Shape } from "circula";
import type { RelatedSubject } from "../../api_types.ts";
import { publicSubjects } from "../queries.ts";

export type Recall = RelatedSubject<Required<Shape<"RecallState">>>;
export type Recalls = ReadonlyMap<string, Recall>;

/** Takes the ids of regulatory orders. */
export async function recallsAmong(orders: readonly string[], signal: AbortSignal): Promise<Recalls> {
  const all = orders.length > 0 ? await publicSubjects<Recall["fields"]>("recall/", signal) : [];
  const wanted = new Set(orders);
  return new Map(all.filter(({ id }) => wanted.has(id)).map((recall) => [recall.id, recall]));
}
