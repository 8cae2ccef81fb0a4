// Asks the node why a subject cannot be sold. Lookups made together, such as by the rows of a table, share requests.

import type { Shape } from "circula";
import { ask } from "../../api.ts";

export type Restriction = Shape<"Restriction">;

/** The limit of GET /v1/restrictions. */
const batchMax = 25;

interface Batch {
  readonly subjects: string[];
  readonly response: Promise<Shape<"Restrictions">>;
}

let open: Batch | undefined;
let previous: Promise<unknown> = Promise.resolve();

/** `subject` is a kind and a full id, such as "listing/ls-…". Resolves to undefined if it is unrestricted. */
export async function restrictionOf(subject: string): Promise<Restriction | undefined> {
  return (await responseFor(subject)).restrictions.find(isAbout(subject));
}

/** The ids of all regulatory orders in force on an asset or product, including those on its sources. */
export async function freezesOf(subject: string): Promise<string[]> {
  return (await responseFor(subject)).freezes.filter(isAbout(subject)).map(({ reg_order }) => reg_order);
}

const isAbout = (subject: string) => (row: Pick<Restriction, "kind" | "id">) =>
  `${row.kind}/${row.id}` === subject;

function responseFor(subject: string): Batch["response"] {
  if (!open || open.subjects.length === batchMax) open = newBatch();
  open.subjects.push(subject);
  return open.response;
}

/** Batches are sent one at a time, and accept subjects until then. */
function newBatch(): Batch {
  const subjects: string[] = [];
  const response = previous.then(() => {
    if (open?.subjects === subjects) open = undefined;
    return ask<Shape<"Restrictions">>(`/v1/restrictions?of=${subjects.map(encodeURIComponent).join(",")}`);
  });
  previous = response.catch(() => undefined);
  return { subjects, response };
}
