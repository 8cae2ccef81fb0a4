// An organisation's shares of rights, and the titles to which they belong.

import type { Shape } from "circula";
import type { RelatedSubject } from "../api_types.ts";
import { relatedTo, subjectsById } from "./queries.ts";
import { knownTitle } from "./titles.ts";

export type Right = RelatedSubject<Shape<"RightState">>;
export type TitleFields = Partial<Shape<"AssetState"> & Shape<"ProductState">>;
export type Title = ReturnType<typeof asTitle>;

export const isProduct = (id: string) => id.startsWith("pd-");

export const asTitle = ({ id, fields }: RelatedSubject<TitleFields>) => ({
  ...knownTitle(id, fields),
  fields,
});

export const gradeOf = ({ fields }: Title) => fields.grade ?? fields.description?.grade ?? 1;

export const shareOf = (right: Right | undefined, oid: string) =>
  right?.fields.holders.find((holder) => holder.oid === oid)?.ppm ?? 0;

export async function loadRights(oid: string, signal: AbortSignal): Promise<Right[]> {
  const rights = await relatedTo<Shape<"RightState">>(`org/${oid}`, ["right"], signal);
  return rights.filter((right) => shareOf(right, oid) > 0);
}

/** A right's id is that of its title, followed by "/H", "/U" or "/O". */
export const titleIds = (rights: readonly Right[], letter: "" | "U" | "O" = "") =>
  rights.filter(({ id }) => id.endsWith(letter)).map(({ id }) => id.slice(0, -2));

export async function loadTitles(ids: readonly string[], signal: AbortSignal): Promise<Title[]> {
  const lists = await Promise.all([
    subjectsById<TitleFields>(
      "asset",
      ids.filter((id) => !isProduct(id)),
      signal,
    ),
    subjectsById<TitleFields>("product", ids.filter(isProduct), signal),
  ]);
  return lists.flat().map(asTitle);
}

/** The assets or products for which the organisation applied, most recently changed first. */
export async function loadApplications(oid: string, kind: "asset" | "product", signal: AbortSignal) {
  const related = await relatedTo<TitleFields>(`org/${oid}`, [kind], signal);
  return related.filter(({ fields }) => (fields.applicant ?? fields.maker) === oid).map(asTitle);
}
