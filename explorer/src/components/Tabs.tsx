import type { ComponentChildren } from "preact";

export interface Tab {
  readonly title: ComponentChildren;
  readonly href: string;
  readonly isCurrent: boolean;
}

/** Views of one page. Each has its own address, so that it can be bookmarked. */
export function Tabs({ label, tabs }: { label: string; tabs: readonly Tab[] }) {
  return (
    <nav class="tabs" aria-label={label}>
      {tabs.map(({ title, href, isCurrent }) => (
        <a key={href} href={href} aria-current={isCurrent ? "page" : undefined}>
          {title}
        </a>
      ))}
    </nav>
  );
}
