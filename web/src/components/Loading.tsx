import { words } from "./words.ts";

/** Shows itself only when the answer takes longer than people notice. */
export function Loading() {
  return (
    <p class="loading" role="status">
      {words().loading}
    </p>
  );
}
