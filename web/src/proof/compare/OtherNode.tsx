import type { ComponentType } from "preact";
import { useState } from "preact/hooks";
import { words } from "./words.ts";

/** Opens the comparison, which few people need and nobody at first. */
export function OtherNode() {
  const [Compare, setCompare] = useState<ComponentType>();
  const open = () => void import("./Compare.tsx").then((loaded) => setCompare(() => loaded.Compare));
  return (
    <details
      class="disclosure"
      onToggle={({ currentTarget }) => (currentTarget.open ? open() : setCompare(undefined))}
    >
      <summary>{words().summary}</summary>
      {Compare && <Compare />}
    </details>
  );
}
