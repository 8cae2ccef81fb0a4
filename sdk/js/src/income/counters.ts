// What agreements remember between events (docs/reference/income.md, "Counters"). An event writes while it is worked out; keep()
// makes that last and undo() takes it back, so that a refused event changes nothing.

export interface Counters {
  /** By caps, recoupments and advances. */
  readonly used: Journal<bigint>;
  readonly tiers: Journal<bigint>;
  /** One number for each payee of a split. */
  readonly carry: Journal<readonly bigint[]>;
  keep(): void;
  undo(): void;
}

export interface Journal<Value> {
  get(key: string): Value | undefined;
  set(key: string, value: Value): void;
  keep(): void;
  undo(): void;
  entries(): Iterable<[string, Value]>;
}

export function newCounters(): Counters {
  const used = newJournal<bigint>();
  const tiers = newJournal<bigint>();
  const carry = newJournal<readonly bigint[]>();
  const all = [used, tiers, carry];
  return {
    used,
    tiers,
    carry,
    keep() {
      for (const journal of all) journal.keep();
    },
    undo() {
      for (const journal of all) journal.undo();
    },
  };
}

function newJournal<Value>(): Journal<Value> {
  const values = new Map<string, Value>();
  const before = new Map<string, Value | undefined>();
  return {
    get: (key) => values.get(key),
    set(key, value) {
      if (!before.has(key)) before.set(key, values.get(key));
      values.set(key, value);
    },
    keep() {
      before.clear();
    },
    undo() {
      for (const [key, value] of before) {
        if (value === undefined) values.delete(key);
        else values.set(key, value);
      }
      before.clear();
    },
    entries: () => values.entries(),
  };
}

// Names are any text. With the length in front no two agreements have a key in common.
const ofAgreement = (agreement: string) => `${agreement.length}:${agreement}`;

export function usedKey(agreement: string, id: string): string {
  return `${ofAgreement(agreement)}/${id}`;
}

export function tierKey(agreement: string, id: string, period: string): string {
  return `${ofAgreement(agreement)}/${id}@${period}`;
}

export function carryKey(agreement: string, version: bigint, list: "steps" | "royalty_steps"): string {
  return `${ofAgreement(agreement)}@${version}/${list}`;
}

/** The key as people read it. */
export function shownKey(key: string): string {
  return key.slice(key.indexOf(":") + 1);
}
