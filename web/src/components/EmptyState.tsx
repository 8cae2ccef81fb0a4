import { Inbox } from "lucide-preact";
import type { ComponentChildren } from "preact";

interface Props {
  readonly title: ComponentChildren;
  /** The button that adds the first item, or clears the filters. */
  readonly action?: ComponentChildren;
  readonly children?: ComponentChildren;
}

export function EmptyState({ title, action, children }: Props) {
  return (
    <div class="empty-state">
      <Inbox />
      <p>{title}</p>
      {children && <p class="quiet">{children}</p>}
      {action}
    </div>
  );
}
