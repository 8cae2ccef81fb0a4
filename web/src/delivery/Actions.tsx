import { type DataFile, downloadLink, fetchAccess, type Shape } from "circula";
import { Download, Link } from "lucide-preact";
import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { isEmbedded } from "../browser.ts";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { Facts } from "../components/Facts.tsx";
import { Disclosure } from "../components/Layout.tsx";
import { justBought } from "./just_bought.ts";
import { copy, FileFacts, LinkCreated, Started, saveFile } from "./results.tsx";
import { accessRows } from "./rows.tsx";
import { useConnector } from "./use_connector.tsx";
import { useFolder } from "./use_folder.tsx";
import { useKeys } from "./use_keys.tsx";
import { words } from "./words.ts";

interface Props {
  readonly of: Shape<"Entitlement">;
  /** Empty if it is unknown. An API key needs no connector. */
  readonly url: string;
  readonly address: ComponentChildren;
  /** Only a contract shows this before the connector is asked. */
  readonly isFolder: boolean | undefined;
}

export function Actions({ of: entitlement, url, address, isFolder }: Props) {
  const say = words();
  const connector = useConnector(url, entitlement.id);
  const { run, isBusy, notice } = connector;
  const folder = useFolder(url, entitlement.id, connector);
  const keys = useKeys(url, entitlement.id, connector);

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

  const { allowed, milestones = [] } = entitlement.files;
  const fileNumbers = entitlement.kind === "contract" ? milestones : allowed ? [0] : [];
  useEffect(() => {
    const [first] = fileNumbers;
    if ((!first && !entitlement.api.allowed) || !justBought.delete(entitlement.id)) return;
    void (first ? withLink(first, download, folder.show) : run(keys.create));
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
  const programRows = [
    [say.apiKeys, keys.controls(allowed || entitlement.api.allowed)],
    [say.connector, address],
  ] as const;
  // Most buyers of files only download them.
  const isFolded = allowed && !entitlement.api.allowed && url !== "";
  return (
    <>
      <Facts rows={[...dataRows, ...accessRows(entitlement), ...(isFolded ? [] : programRows)]} />
      {isFolded && (
        <Disclosure title={say.forPrograms}>
          <Facts rows={programRows} />
        </Disclosure>
      )}
      {allowed && isEmbedded() && <p class="quiet">{say.embedded}</p>}
      {notice}
      {keys.view}
      {allowed && folder.view}
    </>
  );
}
