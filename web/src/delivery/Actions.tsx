import {
  accessToken,
  type ConnectorClient,
  type DataFile,
  downloadLink,
  fetchAccess,
  revokeTokens,
  type Shape,
} from "circula";
import { Download, KeyRound, Link } from "lucide-preact";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { isEmbedded } from "../browser.ts";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { Facts } from "../components/Facts.tsx";
import { curlExample } from "./curl.ts";
import { copy, LinkCreated, NewKey, type NewKeyFacts, Started, startDownload } from "./results.tsx";
import { accessRows } from "./rows.tsx";
import { useConnector } from "./use_connector.tsx";
import { words } from "./words.ts";

interface Props {
  readonly of: Shape<"Entitlement">;
  readonly url: string;
  readonly address: ComponentChildren;
}

const lifetimeDays = [1, 7, 30, 90, 365];
const daySeconds = 86_400;

export function Actions({ of: entitlement, url, address }: Props) {
  const say = words();
  const { run, isBusy, notice, setNotice } = useConnector(url, entitlement.id);
  const [days, setDays] = useState(90);
  const [newKey, setNewKey] = useState<NewKeyFacts>();

  const withLink = (milestone: number, use: (file: DataFile, link: string) => Promise<ComponentChildren>) =>
    run(async (client) => {
      const file = (await fetchAccess(client)).files.find((one) => one.milestone === milestone);
      return file ? (
        use(file, await downloadLink(client, file))
      ) : (
        <Banner tone="warning" title={say.noFile} />
      );
    }, true);
  const download = async (file: DataFile, link: string) => {
    startDownload(link);
    return <Started file={file} link={link} />;
  };
  const copyLink = async (file: DataFile, link: string) => (
    <LinkCreated file={file} link={link} createdMs={Date.now()} isCopied={await copy(link)} />
  );
  const createKey = async (client: ConnectorClient, keyFile: string) => {
    const access = await fetchAccess(client);
    const issuedS = Math.floor(Date.now() / 1000);
    const key = await accessToken(client, days * daySeconds);
    const expiresS = issuedS + days * daySeconds;
    const remaining = access.api?.remaining_calls;
    setNewKey({ key, keyFile, issuedS, expiresS, remaining, example: curlExample(url, access, key) });
    return null;
  };
  // Sparing the key on display lets a program switch keys without downtime.
  const revoke = async (client: ConnectorClient) => {
    await revokeTokens(client, newKey?.issuedS);
    return <Banner tone="valid" title={say.revoked} />;
  };
  const askToRevoke = () =>
    setNotice(
      <Banner tone="warning" title={say.revokeTitle}>
        <div class="stack">
          <p>{newKey ? say.revokesOlder : say.revokesAll}</p>
          <p>{say.revokeEffects}</p>
          <div class="actions">
            <Button kind="danger" onClick={() => run(revoke)}>
              {say.confirmRevoke}
            </Button>
            <Button onClick={() => setNotice(undefined)}>{say.cancel}</Button>
          </div>
        </div>
      </Banner>,
    );
  const dismissKey = () => {
    setNewKey(undefined);
    setNotice(undefined);
  };

  const { allowed, milestones = [] } = entitlement.files;
  const fileNumbers = entitlement.kind === "contract" ? milestones : allowed ? [0] : [];
  const fileRows = fileNumbers.map((milestone) => {
    const buttons = (
      <div class="actions">
        <Button icon={Download} disabled={isBusy} onClick={() => withLink(milestone, download)}>
          {say.download}
        </Button>
        <Button icon={Link} disabled={isBusy} onClick={() => withLink(milestone, copyLink)}>
          {say.copyLink}
        </Button>
      </div>
    );
    return [fileNumbers.some((number) => number > 1) ? say.fileOf(milestone) : say.file, buttons] as const;
  });
  const keyButtons = (
    <div class="actions">
      {(allowed || entitlement.api.allowed) && (
        <>
          <select
            aria-label={say.lifetime}
            value={days}
            onChange={(event) => setDays(Number(event.currentTarget.value))}
          >
            {lifetimeDays.map((option) => (
              <option value={option}>{say.validFor(option)}</option>
            ))}
          </select>
          <Button icon={KeyRound} disabled={isBusy} onClick={() => run(createKey)}>
            {say.createKey}
          </Button>
        </>
      )}
      <Button disabled={isBusy} onClick={askToRevoke}>
        {say.revoke}
      </Button>
    </div>
  );
  return (
    <>
      <Facts
        rows={[[say.connector, address], ...accessRows(entitlement), ...fileRows, [say.apiKeys, keyButtons]]}
      />
      {fileRows.length > 0 && isEmbedded() && <p class="quiet">{say.embedded}</p>}
      {notice}
      {newKey && <NewKey key={newKey.key} of={newKey} onDone={dismissKey} />}
    </>
  );
}
