import type { ComponentChildren } from "preact";
import { readAddress, to } from "../address.ts";

interface Props<Name extends string> {
  readonly label: string;
  readonly of: readonly Name[];
  readonly current: NoInfer<Name> | undefined;
  readonly titles: Readonly<Record<NoInfer<Name>, ComponentChildren>> | ((name: Name) => ComponentChildren);
  /** By default, the current address with the name in `?tab=`. */
  readonly href?: (name: Name) => string;
}

/** Views of one page. Each has its own address, so that it can be bookmarked. */
export function Tabs<Name extends string>({ label, of, current, titles, href = withTab }: Props<Name>) {
  return (
    <nav class="tabs" aria-label={label}>
      {of.map((name) => (
        <a key={name} href={href(name)} aria-current={name === current ? "page" : undefined}>
          {typeof titles === "function" ? titles(name) : titles[name]}
        </a>
      ))}
    </nav>
  );
}

function withTab(tab: string): string {
  const { page, path, query } = readAddress(location.hash);
  return to(page, ...path, { ...Object.fromEntries(query), tab });
}
