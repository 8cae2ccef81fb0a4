// Why bytes from outside are refused: a kind for programs, and a sentence for people.

export type FaultKind =
  | "malformed" // the bytes do not have the form that their specification asks for
  | "invalid key" // no canonical point of the prime-order subgroup
  | "bad signature" // by a known key
  | "unknown key" // no key that is known has signed
  | "quorum"; // too few known keys have signed

export class Fault extends Error {
  override readonly name = "Fault";
  readonly kind: FaultKind;

  constructor(kind: FaultKind, detail: string) {
    super(detail);
    this.kind = kind;
  }
}

export function malformed(detail: string): Fault {
  return new Fault("malformed", detail);
}

/** Returns undefined if `read` throws. With `expected`, errors of other classes propagate. */
export function orUndefined<T>(read: () => T, expected?: new (...parts: never[]) => Error): T | undefined {
  try {
    return read();
  } catch (fault) {
    if (expected && !(fault instanceof expected)) throw fault;
    return undefined;
  }
}
