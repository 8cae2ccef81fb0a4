// A deal's API keys: their creation, their list at the connector, and their revocation.
import {
  accessToken,
  type ConnectorClient,
  createKey,
  type DataAccess,
  fetchAccess,
  listKeys,
  type NamedKey,
  revokeKey,
  revokeTokens,
} from "circula";
import { KeyRound } from "lucide-preact";
import { useState } from "preact/hooks";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { TextInput } from "../components/Field.tsx";
import { Table } from "../components/Table.tsx";
import { UserText } from "../components/UserText.tsx";
import { dayColumn } from "../ledger/columns.tsx";
import { isoMoment } from "../time.ts";
import { curlExample, rcloneExample } from "./curl.ts";
import { NewKey, type NewKeyFacts } from "./results.tsx";
import type { useConnector } from "./use_connector.tsx";
import { words } from "./words.ts";

const lifetimeDays = [1, 7, 30, 90, 365];
const daySeconds = 86_400;
/** The connector allows 60 bytes. */
const nameCharacters = 20;

/** `url` is empty if it is unknown. An API key needs no connector. */
export function useKeys(
  url: string,
  subject: string,
  { run, isBusy, setNotice }: ReturnType<typeof useConnector>,
) {
  const say = words();
  const [name, setName] = useState("");
  const [days, setDays] = useState(90);
  const [newKey, setNewKey] = useState<NewKeyFacts>();
  const [keys, setKeys] = useState<readonly NamedKey[]>();

  const create = async (client: ConnectorClient, keyFile: string) => {
    const access: DataAccess = url ? await fetchAccess(client) : { subject, files: [] };
    const issuedS = Math.floor(Date.now() / 1000);
    const label = name.trim().normalize() || isoMoment(Date.now()).slice(0, 16).replace("T", " ");
    const named = url ? await createKey(client, label, days * daySeconds) : undefined;
    const key = named ?? (await accessToken(client, days * daySeconds));
    const example = curlExample(url, access, key) ?? (access.folder && rcloneExample(url, subject, key));
    setNewKey({
      key,
      name: label,
      keyFile,
      issuedS,
      expiresS: issuedS + days * daySeconds,
      remaining: access.api?.remaining_calls,
      example,
    });
    setName("");
    if (named) setKeys(await listKeys(client));
    return null;
  };
  const list = async (client: ConnectorClient) => {
    setKeys(await listKeys(client));
    return null;
  };
  const confirm = (
    title: string,
    effects: readonly string[],
    action: (client: ConnectorClient) => Promise<string>,
  ) =>
    setNotice(
      <Banner tone="warning" title={title}>
        <div class="stack" ref={(element) => element?.scrollIntoView({ block: "center" })}>
          {effects.map((text) => (
            <p>{text}</p>
          ))}
          <div class="actions">
            <Button
              kind="danger"
              onClick={() => run(async (client) => <Banner tone="valid" title={await action(client)} />)}
            >
              {say.confirmRevoke}
            </Button>
            <Button onClick={() => setNotice(undefined)}>{say.cancel}</Button>
          </div>
        </div>
      </Banner>,
    );
  // Sparing the key on display lets a program switch keys without downtime.
  const revokeOlder = () =>
    confirm(
      say.revokeTitle,
      [newKey ? say.revokesOlder : say.revokesAll, say.revokeEffects],
      async (client) => {
        await revokeTokens(client, newKey?.issuedS);
        if (keys) setKeys(await listKeys(client));
        return say.revoked;
      },
    );
  const revokeOne = ({ id, name }: NamedKey) =>
    confirm(say.revokeOne(name), [say.revokesOne], async (client) => {
      setKeys(await revokeKey(client, id));
      setNewKey((shown) => (shown?.name === name ? undefined : shown));
      return say.revokedOne;
    });
  const dismiss = () => {
    setNewKey(undefined);
    setNotice(undefined);
  };

  const controls = (canCreate: boolean) => (
    <div class="actions">
      {canCreate && (
        <>
          {url && (
            <TextInput
              aria-label={say.keyName}
              placeholder={say.keyName}
              maxLength={nameCharacters}
              value={name}
              onText={setName}
            />
          )}
          <select
            aria-label={say.lifetime}
            value={days}
            onChange={(event) => setDays(Number(event.currentTarget.value))}
          >
            {lifetimeDays.map((option) => (
              <option value={option}>{say.validFor(option)}</option>
            ))}
          </select>
          <Button icon={KeyRound} disabled={isBusy} onClick={() => run(create)}>
            {say.createKey}
          </Button>
        </>
      )}
      {!keys && (
        <Button disabled={isBusy || !url} onClick={() => run(list, true)}>
          {say.showKeys}
        </Button>
      )}
      <Button disabled={isBusy || !url} onClick={revokeOlder}>
        {say.revoke}
      </Button>
    </div>
  );
  const view = (
    <>
      {newKey && <NewKey key={newKey.key} of={newKey} onDone={dismiss} />}
      {keys && (
        <Table<NamedKey>
          caption={say.apiKeys}
          rows={keys}
          empty={say.noKeys}
          columns={[
            { title: say.keyName, show: (key) => <UserText text={key.name} /> },
            { ...dayColumn(say.issued, (key: NamedKey) => Number(key.issued_s) * 1000), isMinor: true },
            dayColumn(say.validUntil, (key) => Number(key.expires_s) * 1000),
            {
              title: say.action,
              show: (key) => (
                <Button
                  kind="link"
                  label={say.revokeOne(key.name)}
                  disabled={isBusy}
                  onClick={() => revokeOne(key)}
                >
                  {say.confirmRevoke}
                </Button>
              ),
            },
          ]}
        />
      )}
    </>
  );
  return { create, controls, view };
}
