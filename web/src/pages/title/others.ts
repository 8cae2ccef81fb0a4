// Several may have titles to the same data, and none excludes another.

import type { OtherTitle } from "circula/internal";
import { type History, historyOf } from "../../ledger/history.ts";
import { readSubject } from "../../ledger/queries.ts";
import type { DataEvent, TitleEvent } from "./events.ts";

/** The lists of `data/` with all titles to some data: by its digest, and where the registrar has put it as well. */
export async function listsOf(
  digest: string | undefined,
  title: TitleEvent | undefined,
  signal: AbortSignal,
): Promise<History<DataEvent>[]> {
  const digests = new Set([title?.data ?? digest, title?.grouped].filter(Boolean));
  const lists = await Promise.all([...digests].map((one) => historyOf<DataEvent>(`data/${one}`, signal)));
  return lists.filter((list) => list !== undefined);
}

/** Those with a certificate in force today. */
export async function othersOn(
  lists: readonly History<DataEvent>[],
  id: string,
  nowMs: number,
  signal: AbortSignal,
): Promise<OtherTitle[]> {
  const ids = new Set(lists.flatMap(({ rows }) => rows.at(-1)?.fields.assets ?? []));
  ids.delete(id);
  const states = await Promise.all(
    [...ids].map(async (other) => {
      const key = `asset/${other}`;
      const { fields } = await readSubject<OtherTitle & { readonly status: string }>(key, signal);
      return { ...fields, id: other };
    }),
  );
  return states.filter(
    ({ status, valid_to_s }) => status === "certified" && Number(valid_to_s) * 1000 > nowMs,
  );
}
