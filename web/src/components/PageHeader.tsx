import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { moment } from "../time.ts";
import { words } from "./words.ts";

interface Props {
  /** The name of the page or object. It also becomes the title of the browser tab. */
  readonly title: ComponentChildren;
  /** The kind of object, or a link to its list. */
  readonly context?: ComponentChildren;
  /** Badges. */
  readonly status?: ComponentChildren;
  /** Buttons, at most one of them primary. */
  readonly actions?: ComponentChildren;
  /** The page's only proof indicator. */
  readonly proof?: ComponentChildren;
  /** The ledger time of the data, in milliseconds. */
  readonly at?: string | undefined;
  /** One short summary line. */
  readonly children?: ComponentChildren;
}

export function PageHeader({ title, context, status, actions, proof, at, children }: Props) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    const update = () => {
      document.title = `${heading.current?.textContent} · Circula`;
    };
    update();
    // A name in the heading can load later.
    const observer = new MutationObserver(update);
    if (heading.current)
      observer.observe(heading.current, { subtree: true, childList: true, characterData: true });
    return () => observer.disconnect();
  }, []);
  return (
    <header class="page-header">
      <div class="spread">
        <div class="page-heading">
          {context && <p class="quiet">{context}</p>}
          <div class="row">
            <h1 ref={heading}>{title}</h1>
            {status}
          </div>
          {children && <p class="page-summary">{children}</p>}
        </div>
        {actions && <div class="actions">{actions}</div>}
      </div>
      {(at || proof) && (
        <div class="page-meta">
          {proof}
          {at && <span class="quiet">{words().asOf(moment(at))}</span>}
        </div>
      )}
    </header>
  );
}
