import type { ComponentChildren } from "preact";

/** The frame without header and footer, until the reader is known. */
export function BareShell({ children }: { children: ComponentChildren }) {
  return (
    <div class="shell visitor">
      <main class="stack">{children}</main>
    </div>
  );
}
