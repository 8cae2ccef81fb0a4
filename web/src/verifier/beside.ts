import type { Names } from "circula/internal";

/** What the names and times of a proof rest on. */
export interface Beside {
  readonly names: Names;
  readonly timeOf: (entry: bigint) => bigint | undefined;
}
