import type { ComponentChildren } from "preact";
import { type Tone, toneIcons } from "./tone.ts";

/** A status. Without a tone, it is a plain tag, such as a category. */
export function Badge({ tone, children }: { tone?: Tone | undefined; children: ComponentChildren }) {
  const Icon = tone && toneIcons[tone];
  return (
    <span class="badge" data-tone={tone ?? "inactive"}>
      {Icon && <Icon />}
      <span>{children}</span>
    </span>
  );
}
