import type { Shape } from "circula";
import { Badge } from "../../components/Badge.tsx";
import { words } from "./words.ts";

export type EntryFields = Shape<"CatalogueState">;
export type EntryContent = Shape<"CatalogueContent">;

/** As published or, before the first publication, as submitted. */
export const contentOf = ({ content, proposed }: EntryFields): EntryContent =>
  content?.code ? content : (proposed ?? {});

export const awaitsReview = ({ review }: EntryFields) =>
  Boolean(review?.regulator) && !Number(review?.reviewed_at_s);

export function AttributeBadge({ of = "unspecified" }: { of: EntryContent["attribute"] }) {
  return of === "unspecified" ? null : <Badge>{words().attributes[of]}</Badge>;
}

export function EntryStatus({ of }: { of: EntryFields }) {
  const { statuses } = words();
  return (
    <span class="row">
      {of.status === "published" ? (
        <Badge tone="valid">{statuses.published}</Badge>
      ) : (
        <Badge tone="inactive">{of.status === "retired" ? statuses.retired : statuses.unpublished}</Badge>
      )}
      {awaitsReview(of) && <Badge tone="pending">{statuses.in_review}</Badge>}
      {of.review?.reason && <Badge tone="warning">{statuses.returned}</Badge>}
    </span>
  );
}
