import { useState } from "preact/hooks";
import { LanguageSwitch } from "../../components/LanguageSwitch.tsx";
import { Section } from "../../components/Layout.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { language } from "../../language.ts";
import { ConnectionForm } from "./ConnectionForm.tsx";
import { words } from "./words.ts";

/** Replaces the shell until the signing app has a node. */
export function Setup({ isFromDisk }: { isFromDisk: boolean }) {
  const [, setCurrent] = useState(language());

  const say = words();

  return (
    <div class="shell visitor">
      <header class="top-bar">
        <span class="mark">Circula</span>
        <LanguageSwitch redraw={() => setCurrent(language())} />
      </header>
      <main class="stack">
        {isFromDisk ? (
          <>
            <PageHeader title={say.setup}>{say.setupWhy}</PageHeader>
            <Section>
              <ConnectionForm />
            </Section>
          </>
        ) : (
          <PageHeader title={say.notFromDisk}>{say.notFromDiskWhy}</PageHeader>
        )}
      </main>
    </div>
  );
}
