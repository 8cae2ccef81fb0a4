import { useEffect, useState } from "preact/hooks";
import { Section } from "../../components/Layout.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { chooseLanguage, language, locale } from "../../language.ts";
import { ConnectionForm } from "./ConnectionForm.tsx";
import { words } from "./words.ts";

/** Replaces the shell until the signing app has a node. */
export function Setup({ isFromDisk }: { isFromDisk: boolean }) {
  const [current, setCurrent] = useState(language());
  const other = current === "en" ? "zh" : "en";
  const say = words();
  useEffect(() => {
    document.documentElement.lang = locale();
  }, [current]);
  const switchLanguage = () => {
    chooseLanguage(other);
    setCurrent(other);
  };
  return (
    <div class="shell visitor">
      <header class="top-bar">
        <span class="mark">Circula</span>
        <button type="button" class="link" lang={other} onClick={switchLanguage}>
          {other === "zh" ? "中文" : "English"}
        </button>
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
