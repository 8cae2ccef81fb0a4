import {
  accessToken,
  type ConnectorClient,
  type DataAccess,
  type DataFile,
  downloadLink,
  fetchAccess,
  revokeTokens,
  type Shape,
} from "circula";
import { Download, KeyRound, Link } from "lucide-preact";
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { isEmbedded } from "../browser.ts";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { Facts } from "../components/Facts.tsx";
import { curlExample, rcloneExample } from "./curl.ts";
import { justBought } from "./just_bought.ts";
import { copy, FileFacts, LinkCreated, NewKey, type NewKeyFacts, Started, saveFile } from "./results.tsx";
import { accessRows } from "./rows.tsx";
import { useConnector } from "./use_connector.tsx";
import { useFolder } from "./use_folder.tsx";
import { words } from "./words.ts";

interface Props {
  readonly of: Shape<"Entitlement">;
  /** Empty if it is unknown. An API key needs no connector. */
  readonly url: string;
  readonly address: ComponentChildren;
  /** Only a contract shows this before the connector is asked. */
  readonly isFolder: boolean | undefined;
}

const lifetimeDays = [1, 7, 30, 90, 365];
const daySeconds = 86_400;

export function Actions({ of: entitlement, url, address, isFolder }: Props) {
  const say = words();
  const connector = useConnector(url, entitlement.id);
  const { run, isBusy, notice, setNotice } = connector;
  const folder = useFolder(url, entitlement.id, connector);
  const [days, setDays] = useState(90);
  const [newKey, setNewKey] = useState<NewKeyFacts>();

  const withLink = (
    milestone: number,
    use: (file: DataFile, link: string) => Promise<ComponentChildren>,
    ifFolder: typeof folder.show,
  ) =>
    run(async (client) => {
      const access = await fetchAccess(client);
      const file = access.files.find((one) => one.milestone === milestone);
      if (!file && access.folder) return ifFolder(client, access.folder);
      return file ? (
        use(file, await downloadLink(client, file))
      ) : (
        <Banner tone="warning" title={say.noFile} />
      );
    }, true);
  const download = async (file: DataFile, link: string) => (
    <Started link={link} hasStarted={await saveFile(link, file.name)}>
      <FileFacts file={file} />
    </Started>
  );
  const copyLink = async (file: DataFile, link: string) => (
    <LinkCreated link={link} createdMs={Date.now()} isCopied={await copy(link)}>
      <FileFacts file={file} />
    </LinkCreated>
  );
  const createKey = async (client: ConnectorClient, keyFile: string) => {
    const access: DataAccess = url ? await fetchAccess(client) : { subject: entitlement.id, files: [] };
    const issuedS = Math.floor(Date.now() / 1000);
    const key = await accessToken(client, days * daySeconds);
    const expiresS = issuedS + days * daySeconds;
    const remaining = access.api?.remaining_calls;
    const example =
      curlExample(url, access, key) ?? (access.folder && rcloneExample(url, entitlement.id, key));
    setNewKey({ key, keyFile, issuedS, expiresS, remaining, example });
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
  useEffect(() => {
    const [first] = fileNumbers;
    if ((!first && !entitlement.api.allowed) || !justBought.delete(entitlement.id)) return;
    void (first ? withLink(first, download, folder.show) : run(createKey));
  }, [entitlement]);
  const fileRows = fileNumbers.map((milestone) => {
    const buttons = (
      <div class="actions">
        <Button icon={Download} disabled={isBusy} onClick={() => withLink(milestone, download, folder.show)}>
          {say.download}
        </Button>
        <Button
          icon={Link}
          disabled={isBusy}
          onClick={() => withLink(milestone, copyLink, folder.linkNewest)}
        >
          {say.copyLink}
        </Button>
      </div>
    );
    return [fileNumbers.some((number) => number > 1) ? say.fileOf(milestone) : say.file, buttons] as const;
  });
  const folderButton = allowed && (
    <Button icon={Download} disabled={isBusy} onClick={folder.open}>
      {say.getFiles}
    </Button>
  );
  const dataRows = isFolder || folder.view ? [[say.folder, folderButton] as const] : fileRows;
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
      <Button disabled={isBusy || !url} onClick={askToRevoke}>
        {say.revoke}
      </Button>
    </div>
  );
  return (
    <>
      <Facts
        rows={[[say.connector, address], ...accessRows(entitlement), ...dataRows, [say.apiKeys, keyButtons]]}
      />
      {allowed && isEmbedded() && <p class="quiet">{say.embedded}</p>}
      {notice}
      {newKey && <NewKey key={newKey.key} of={newKey} onDone={dismissKey} />}
      {allowed && folder.view}
    </>
  );
}
