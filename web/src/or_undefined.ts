/** Returns undefined if `read` throws. With `expected`, errors of other classes propagate. */
export function orUndefined<T>(read: () => T, expected?: new (...parts: never[]) => Error): T | undefined {
  try {
    return read();
  } catch (fault) {
    if (expected && !(fault instanceof expected)) throw fault;
    return undefined;
  }
}
