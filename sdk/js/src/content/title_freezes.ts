// The regulatory orders that have covered a title. cli/proofs/title_freezes.cpp must find the same.

import { fromHex } from "../crypto/bytes.ts";
import { hasFrozenDerivatives } from "../generated/features.ts";
import { objectText } from "../values/object_id.ts";
import { LedgerError } from "../values/problem.ts";
import { type StoryEvent, storyEvent } from "./story_event.ts";
import {
  type Events,
  everListed,
  keyOf,
  type StorySource,
  type StorySteps,
  titleKey,
} from "./story_source.ts";

/** From these rules on, a freeze reaches derived assets, and every version of a product. */

/** "as-…" or "pd-…", for an id whose prefix is unreliable. */
export function* titleId(source: StorySource, id: string): StorySteps<string> {
  const key = keyOf("asset", id);
  const bytes = fromHex(key.slice("asset/".length), 16);
  if (!bytes) throw new LedgerError("E_PROOF", `${id} is not the id of a title`);
  return objectText((yield* source.history(key)).exists ? "asset" : "product", bytes);
}

/** A list of freezes that applied to a title from the entry `since` until the entry `until`. */
interface DataList {
  readonly history: Events;
  readonly since: number;
  until: number;
}

/** The lists data/<digest> that the title has been on. */
export function* dataLists(source: StorySource, title: string): StorySteps<DataList[]> {
  let digest = (yield* source.history(titleKey(title))).first.description?.content?.digest;
  const { all } = yield* source.history(keyOf("title", title));
  if (!digest) return [];
  const lists = [{ history: yield* source.history(`data/${digest}`), since: 0, until: Infinity }];
  for (const { entry, fields } of all) {
    if (!fields.grouped || fields.grouped === digest) continue;
    digest = fields.grouped;
    const before = lists.slice(1).at(-1);
    if (before) before.until = entry;
    lists.push({ history: yield* source.history(`data/${digest}`), since: entry, until: Infinity });
  }
  return lists;
}

/** The title itself, the ancestors of its versions, and then the sources of all these, each with the entry of its link. */
function* upstreamOf(source: StorySource, title: string): StorySteps<Map<string, number>> {
  const allDerivatives = hasFrozenDerivatives(source.block.rules);
  const { all } = yield* source.history(titleKey(title));
  const found = new Map(all[0] ? [[title, all[0].entry]] : []);
  function* add(other: string, since: number): StorySteps<void> {
    const id = yield* titleId(source, other);
    if (!found.has(id)) found.set(id, since);
  }
  const newest = all.reduce((most, { fields }) => Math.max(most, fields.version ?? 0), 0);
  for (let version = allDerivatives || newest === 0 ? 1 : newest; version <= newest; ++version) {
    const made = yield* source.history(`${titleKey(title)}/${version}`);
    for (const [ancestor, since] of everListed(made, ({ ancestors }) => ancestors))
      yield* add(ancestor, since);
  }
  // The iteration includes the titles that it adds.
  for (const [id, since] of allDerivatives ? found : []) {
    const { first } = yield* source.history(titleKey(id));
    for (const { asset } of first.description?.sources ?? []) if (asset) yield* add(asset, since);
  }
  return found;
}

function* orderEvents(
  source: StorySource,
  id: string,
  list: DataList,
  inherited: string | undefined,
): StorySteps<StoryEvent[]> {
  const { all, first, last } = yield* source.history(keyOf("reg_order", id));
  const { data, with_products, reason, document } = first.freeze ?? {};
  const [issued, latest] = [all[0], all.at(-1)];
  if (!issued || !latest || (inherited && !with_products)) return [];
  if (issued.entry >= list.until || (last.lifted_by && latest.entry < list.since)) return [];
  const recall = yield* source.history(keyOf("recall", id));
  const facts = {
    by: first.regulator,
    source: inherited,
    data,
    with_products,
    reason,
    document: document?.digest,
  };
  const ordered = storyEvent(
    issued.entry,
    recall.all.length > 0 ? "recalled" : "frozen",
    facts,
    id,
    !last.lifted_by,
  );
  if (ordered.isOpen) return [ordered];
  return [
    ordered,
    storyEvent(
      latest.entry,
      "unfrozen",
      { by: last.lifted_by, reason: last.lifted_because, source: inherited },
      id,
    ),
  ];
}

/** Each freeze and recall, whether direct or inherited, and each lifting with the orders that remained. */
export function* freezeEvents(source: StorySource, title: string): StorySteps<StoryEvent[]> {
  const events: StoryEvent[] = [];
  for (const [id, since] of yield* upstreamOf(source, title)) {
    const onData = yield* dataLists(source, id);
    const own = { history: yield* source.history(keyOf("title", id)), since: 0, until: Infinity };
    for (const list of [own, ...onData]) {
      for (const order of everListed(list.history, ({ reg_orders }) => reg_orders).keys()) {
        if (events.some((event) => event.id === order)) continue;
        const applying = { ...list, since: Math.max(list.since, since) };
        events.push(...(yield* orderEvents(source, order, applying, id === title ? undefined : id)));
      }
    }
  }
  const active = new Set<string>();
  for (const { kind, id, facts } of events.sort((a, b) => a.entry - b.entry)) {
    if (kind !== "unfrozen") active.add(id);
    else if (active.delete(id) && active.size > 0) facts.remaining = [...active];
  }
  return events;
}
