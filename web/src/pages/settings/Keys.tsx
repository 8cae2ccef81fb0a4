import { Lock } from "lucide-preact";
import { useState } from "preact/hooks";
import { to } from "../../address.ts";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Section } from "../../components/Layout.tsx";
import { lazy } from "../../components/lazy.tsx";
import { Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { canSignHere, isSigningApp } from "../../connection.ts";
import { AppSteps } from "../../identity/app_steps/AppSteps.tsx";
import { lockKeys, useNewKeys, useUnlockedKeys } from "../../identity/keys.ts";
import { UnlockKeys } from "../../identity/UnlockKeys.tsx";
import { usageName } from "../../identity/words.ts";
import { OrganisationKeys } from "./keys/OrganisationKeys.tsx";
import { words as keyWords } from "./keys/words.ts";
import type { Person } from "./people/load.ts";
import { words } from "./words.ts";

const Removal = lazy(() => import("./people/Removal.tsx"));
const ExportKey = lazy(() => import("./keys/ExportKey.tsx"));

export function Keys({ oid }: { oid: string }) {
  const say = keyWords();
  const [revoked, setRevoked] = useState<Person>();
  const unregistered = useNewKeys(oid);
  if (revoked) return <Removal oid={oid} person={revoked} close={() => setRevoked(undefined)} />;
  return (
    <>
      {unregistered.length > 0 && (
        <Banner tone="info" actions={<Button href={to("join", { for: "setup" })}>{say.register}</Button>}>
          {say.unregistered}
        </Banner>
      )}
      <OrganisationKeys oid={oid} onRevoke={setRevoked} />
      {canSignHere ? <UnlockedKeys /> : <NeedsApp />}
      {isSigningApp && <ExportKey />}
    </>
  );
}

function NeedsApp() {
  return (
    <Banner tone="info">
      <p>{words().needsApp}</p>
      <AppSteps />
    </Banner>
  );
}

function UnlockedKeys() {
  const say = words();
  const keys = useUnlockedKeys();
  return (
    <>
      <Table
        caption={say.unlocked}
        rows={keys}
        columns={[
          {
            title: isSigningApp ? say.file : say.key,
            show: ({ fileName }) => <UserText text={fileName} />,
          },
          { title: say.keyUsage, show: ({ usage }) => usageName(usage) },
        ]}
        empty={say.noKeys}
        actions={
          keys.length > 0 && (
            <Button icon={Lock} onClick={lockKeys}>
              {say.lock}
            </Button>
          )
        }
      />
      <Section title={say.add}>
        <UnlockKeys />
      </Section>
    </>
  );
}
