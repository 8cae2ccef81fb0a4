/** The limit for each kind of item in a case, because every item takes its own requests and proofs. */
export const itemsMax = 200;

const batchSize = 6;

/** Loads the first `max` items, a few at a time. */
export async function loadEach<Item, Value>(
  items: readonly Item[],
  load: (item: Item) => Promise<Value>,
  max = itemsMax,
): Promise<Value[]> {
  const waiting = items.slice(0, max);
  const loaded: Value[] = [];
  while (waiting.length > 0) loaded.push(...(await Promise.all(waiting.splice(0, batchSize).map(load))));
  return loaded;
}
