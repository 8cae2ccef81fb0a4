import type { DataFolder, Revision } from "circula";
import { Download, FolderOpen, Link } from "lucide-preact";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { Select } from "../components/FilterBar.tsx";
import { Id } from "../components/Id.tsx";
import { Disclosure } from "../components/Layout.tsx";
import { type Column, Table } from "../components/Table.tsx";
import { UserText } from "../components/UserText.tsx";
import { revisionText } from "../ledger/deal/revision_text.ts";
import { moment } from "../time.ts";
import { words } from "./words.ts";

interface Props {
  readonly folder: DataFolder;
  readonly revision: Revision;
  readonly rclone: string;
  readonly isBusy: boolean;
  readonly onChoose: (n: number) => void;
  readonly onOpen: () => void;
  readonly onCopyLink: () => void;
  readonly onDownload: (path: string) => void;
}

/** One revision of a folder, and the choice of another. */
export function Folder({ folder, revision, isBusy, ...props }: Props) {
  const say = words();
  const { n, files, isRecorded } = revision;
  const standing = isRecorded ? say.recorded : say.unrecorded;
  const download = (path: string) => (
    <Button
      kind="link"
      icon={Download}
      label={say.downloadFile(path)}
      disabled={isBusy}
      onClick={() => props.onDownload(path)}
    />
  );
  const fileColumn: Column<(typeof files)[number]> = {
    title: say.file,
    show: ({ path }) => <UserText text={path} />,
    text: ({ path }) => path,
  };
  return (
    <>
      {folder.withdrawn?.length ? (
        <Banner tone="warning" title={say.withdrawnRevisions(folder.withdrawn.join(", "))}>
          {say.withdrawnWhy}
        </Banner>
      ) : null}
      <Select
        label={say.revision}
        value={String(n)}
        options={folder.revisions.map((one) => [
          String(one.n),
          `${one.n} · ${moment(Number(one.time_s) * 1000)}`,
        ])}
        onChange={(chosen) => props.onChoose(Number(chosen))}
      />
      <Banner tone={isRecorded ? "valid" : "pending"} title={standing.title}>
        <p>{revisionText({ ...revision, files: files.length })}</p>
        <p>{standing.why}</p>
      </Banner>
      <div class="actions">
        <Button icon={FolderOpen} disabled={isBusy} onClick={props.onOpen}>
          {say.openFolder}
        </Button>
        <Button icon={Link} disabled={isBusy} onClick={props.onCopyLink}>
          {say.copyLink}
        </Button>
      </div>
      <Table
        key={n}
        caption={say.filesOf(n)}
        rows={files}
        rowKey={({ path }) => path}
        pageSize={10}
        columns={[fileColumn, { title: say.download, show: ({ path }) => download(path), figures: true }]}
      />
      <Disclosure title={say.checksums}>
        <p>{say.filesUnchecked}</p>
        <Table
          key={n}
          caption={say.checksums}
          rows={files}
          rowKey={({ path }) => path}
          pageSize={10}
          columns={[fileColumn, { title: "SHA-256", show: ({ sha256 }) => <Id value={sha256} /> }]}
        />
      </Disclosure>
      <Disclosure title={say.rclone}>
        <p>{say.rcloneHow}</p>
        <pre class="secret">{props.rclone}</pre>
      </Disclosure>
    </>
  );
}
