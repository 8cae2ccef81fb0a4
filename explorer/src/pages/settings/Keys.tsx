import { Lock } from "lucide-preact";
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Section } from "../../components/Layout.tsx";
import { Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { nodeUrl } from "../../connection.ts";
import { canSignHere, lockKeys, useUnlockedKeys } from "../../identity/keys.ts";
import { UnlockKeys } from "../../identity/UnlockKeys.tsx";
import { useLoaded } from "../../loaded.ts";
import { words } from "./words.ts";

export function Keys() {
  const acceptsKeys = useLoaded(canSignHere, []);
  const needsApp = (
    <Banner tone="info">
      <p>
        {words().needsApp} <code>{nodeUrl()}</code>
      </p>
    </Banner>
  );
  return (
    <Answer of={acceptsKeys} isPart>
      {(accepts) => (accepts ? <UnlockedKeys /> : needsApp)}
    </Answer>
  );
}

function UnlockedKeys() {
  const say = words();
  const usages: Readonly<Record<string, string>> = say.usages;
  const keys = useUnlockedKeys();
  return (
    <>
      <Table
        caption={say.unlocked}
        rows={keys}
        columns={[
          { title: say.file, show: ({ fileName }) => <UserText text={fileName} /> },
          { title: say.usage, show: ({ usage }) => usages[usage] ?? usage },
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
