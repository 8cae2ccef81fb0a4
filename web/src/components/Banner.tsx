import type { ComponentChildren } from "preact";
import { type Tone, toneIcons } from "./tone.ts";

interface Props {
  readonly tone: Tone;
  readonly title?: ComponentChildren;
  readonly actions?: ComponentChildren;
  readonly children?: ComponentChildren;
}

export function Banner({ tone, title, actions, children }: Props) {
  const Icon = toneIcons[tone];
  return (
    <div class="banner" data-tone={tone} role={tone === "down" ? "alert" : "status"}>
      <Icon />
      <div class="banner-text">
        {title && <p class="banner-title">{title}</p>}
        {children}
      </div>
      {actions && <div class="actions">{actions}</div>}
    </div>
  );
}
