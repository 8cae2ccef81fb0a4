// The documents and the thread that help to decide a task.
import { titleDocuments } from "../../../ledger/title_documents.ts";
import { type Item, stateOf } from "../../../tasks/form/items.ts";

const registrarActions = ["accept_application", "examine", "issue"];

/** A dispute lists its own documents, with its steps. */
export function documentSubjects(item: Item): string[] {
  const { id, kind, subject } = item;
  if (kind === "asset" || kind === "product") return titleDocuments(id, stateOf(item, "product")?.versions);
  if (kind === "order") return [`listing/${stateOf(item, "order")?.listing}`];
  if (kind === "dispute") return [`contract/${stateOf(item, "dispute")?.contract}`];
  return ["contract", "share", "objection", "title_request", "pledge"].includes(kind) ? [subject] : [];
}

export function threadOf(item: Item, reader: string): string | undefined {
  const { id, kind, next } = item;
  if (registrarActions.includes(next.action)) return `${id}.${reader}`;
  if (kind === "contract") return stateOf(item, "contract")?.order || id;
  return ["order", "dispute", "share", "title_request"].includes(kind) ? id : undefined;
}
