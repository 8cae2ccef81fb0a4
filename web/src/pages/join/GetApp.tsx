import { Download } from "lucide-preact";
import { Button } from "../../components/Button.tsx";
import { Columns, Section } from "../../components/Layout.tsx";
import type { Purpose } from "../../joining/entries.ts";
import { words } from "../../joining/words.ts";
import type { Portal } from "../../portal/client.ts";
import { Operator } from "./Operator.tsx";

/** A node's pages must not create keys, so they lead to the signing app. */
export function GetApp({ purpose, portal }: { purpose: Purpose; portal: Portal }) {
  const say = words().app;
  return (
    <Columns side={<Operator portal={portal} invites={purpose === "join"} />}>
      <Section title={say.download}>
        <p>{say.why}</p>
        <div class="actions">
          <Button kind="primary" icon={Download} href={`${portal.url}/circula.html`}>
            {say.button}
          </Button>
        </div>
        <p class="quiet">
          {say.checksum} <code>{portal.app_sha256}</code>
        </p>
      </Section>
      <Section title={say.connect}>
        <p>{say.paste}</p>
        <p>
          <code>{portal.url}</code>
        </p>
      </Section>
      <Section title={say.apply}>
        <p>{say.select(words().titles[purpose])}</p>
        <p>{say.returning}</p>
      </Section>
    </Columns>
  );
}
