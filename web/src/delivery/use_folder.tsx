import {
  type ConnectorClient,
  type DataFolder,
  fetchAccess,
  fetchRevision,
  folderLink,
  type Revision,
} from "circula";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { thisNode } from "../api.ts";
import { Banner } from "../components/Banner.tsx";
import { UserText } from "../components/UserText.tsx";
import { trustedPolicy } from "../proof/check.ts";
import { rcloneExample } from "./curl.ts";
import { Folder } from "./Folder.tsx";
import { copy, LinkCreated, Started, saveFile, startDownload } from "./results.tsx";
import type { useConnector } from "./use_connector.tsx";
import { words } from "./words.ts";

type Action = (client: ConnectorClient, folder: DataFolder) => Promise<ComponentChildren>;

/** The folder's part of the panel. Its `view` exists once an action has loaded a revision. */
export function useFolder(url: string, subject: string, connector: ReturnType<typeof useConnector>) {
  const say = words();
  const [shown, setShown] = useState<{ folder: DataFolder; revision: Revision }>();

  // A refusal belongs in the panel, not in the tab that a link opens.
  const withFolder = (action: Action) =>
    connector.run(async (client) => {
      const { folder } = await fetchAccess(client);
      return folder ? action(client, folder) : <Banner tone="warning" title={say.noFile} />;
    }, true);

  async function load(client: ConnectorClient, folder: DataFolder, n?: number) {
    const revision = await fetchRevision(thisNode(client.signal), await trustedPolicy(), client, folder, n);
    setShown({ folder, revision });
    return revision;
  }
  async function download(client: ConnectorClient, n: number, path: string) {
    const link = await folderLink(client, n, path);
    return (
      <Started link={link} hasStarted={await saveFile(link, path.replace(/.*\//, ""))}>
        <UserText text={path} />
      </Started>
    );
  }
  const show: Action = async (client, folder) => {
    const { n, files } = await load(client, folder);
    return files.length === 1 && files[0] && download(client, n, files[0].path);
  };
  const copyLink = async (client: ConnectorClient, n: number) => {
    const link = await folderLink(client, n);
    return <LinkCreated link={link} createdMs={Date.now()} isCopied={await copy(link)} />;
  };

  const n = shown?.revision.n ?? 0;
  const view = shown && (
    <Folder
      {...shown}
      rclone={rcloneExample(url, subject, "API_KEY")}
      isBusy={connector.isBusy}
      onChoose={(chosen) => withFolder((client, folder) => load(client, folder, chosen).then(() => null))}
      onOpen={() => withFolder(async (client) => void startDownload(await folderLink(client, n)))}
      onCopyLink={() => withFolder((client) => copyLink(client, n))}
      onDownload={(path) => withFolder((client) => download(client, n, path))}
    />
  );
  const linkNewest: Action = async (client, folder) => copyLink(client, (await load(client, folder)).n);
  return { view, show, linkNewest, open: () => withFolder(show) };
}
