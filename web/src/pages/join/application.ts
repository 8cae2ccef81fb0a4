// An application for a key, as the portal stores it (docs/reference/portal.md).

import type { Shape } from "circula";
import { subjectFields } from "../../ledger/queries.ts";
import type { Application as Stored } from "../../portal/types.ts";

export interface Application extends Omit<Stored, "keys"> {
  readonly keys: readonly [Stored["keys"][number], ...Stored["keys"]];
}

/** The roles that an applicant can choose, in the order that ORG `register` requires. */
export const roles = ["provider", "buyer", "merchant", "assessor", "broker", "department"] as const;

export const applicationPath = (id: string) => `/v1/applications/${encodeURIComponent(id)}`;

/** Both sides compute the code from the key. If the portal supplied it, the portal could substitute a key of its own. */
export const confirmationCode = (key: string) =>
  key
    .slice(0, 16)
    .toUpperCase()
    .replaceAll(/.{4}(?!$)/g, "$& ");

export const findOrganisation = (oid: string, signal?: AbortSignal) =>
  subjectFields<Shape<"OrgState">>(`org/${encodeURIComponent(oid)}`, signal);

export const byteLength = (text: string) => new TextEncoder().encode(text).length;
