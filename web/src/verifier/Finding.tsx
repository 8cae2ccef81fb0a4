import type { ComponentChildren } from "preact";
import { Section } from "../components/Layout.tsx";

interface Props {
  readonly title: ComponentChildren;
  /** The proven fact, in one sentence. */
  readonly claim: ComponentChildren;
  readonly children?: ComponentChildren;
}

export function Finding({ title, claim, children }: Props) {
  return (
    <Section title={title}>
      <div class="record-summary finding">
        <p>{claim}</p>
      </div>
      {children}
    </Section>
  );
}
