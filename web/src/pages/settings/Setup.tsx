import { useState } from "preact/hooks";
import { Button } from "../../components/Button.tsx";
import { LanguageSwitch } from "../../components/LanguageSwitch.tsx";
import { Section } from "../../components/Layout.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import StaffKey from "../../joining/StaffKey.tsx";
import { words as staffWords } from "../../joining/staff_words.ts";
import { language } from "../../language.ts";
import { ConnectionForm } from "./ConnectionForm.tsx";
import { words } from "./words.ts";

/** Replaces the shell until the signing app has a node. */
export function Setup({ isFromDisk }: { isFromDisk: boolean }) {
  const [, setCurrent] = useState(language());
  const [isStaff, setStaff] = useState(false);

  const say = words();

  return (
    <div class="shell visitor">
      <header class="top-bar">
        <span class="mark">Circula</span>
        <LanguageSwitch redraw={() => setCurrent(language())} />
      </header>
      <main class="stack">
        {isStaff ? (
          <StaffKey />
        ) : isFromDisk ? (
          <>
            <PageHeader title={say.setup}>{say.setupWhy}</PageHeader>
            <Section>
              <ConnectionForm />
            </Section>
            <div class="actions">
              <Button kind="link" onClick={() => setStaff(true)}>
                {staffWords().title}
              </Button>
            </div>
          </>
        ) : (
          <PageHeader title={say.notFromDisk}>{say.notFromDiskWhy}</PageHeader>
        )}
      </main>
    </div>
  );
}
