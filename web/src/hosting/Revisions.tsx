// A hosted product's newest revision, its quota and mandate, and the upload of the next revision.
import { fetchHosting, LedgerError } from "circula";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { byteSize } from "../amount.ts";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { Facts } from "../components/Facts.tsx";
import { useUnlockedKeys } from "../identity/keys.ts";
import { UnlockKeys } from "../identity/UnlockKeys.tsx";
import { revisionText } from "../ledger/deal/revision_text.ts";
import { SubjectLink } from "../ledger/SubjectLink.tsx";
import { useLoaded } from "../loaded.ts";
import { asHostFault, HostProblem } from "./HostProblem.tsx";
import { type Host, hostClient, type Publishing, publish, publishingKey } from "./host.ts";
import { type Stranded, strandedBuyers } from "./stranded.ts";
import { Upload, type Uploaded } from "./Upload.tsx";
import { DeleteUploads, Withdraw } from "./Withdraw.tsx";
import { words } from "./words.ts";

interface Props {
  readonly host: Host;
  readonly product: string;
  readonly seller: string;
  /** Data that was uploaded with the application, but is not published yet. */
  readonly pending: Uploaded | undefined;
  readonly onPublished: () => void;
  /** Follows the facts once the product has a revision. */
  readonly children: ComponentChildren;
}

export function Revisions({ host, product, seller, pending, onPublished, children }: Props) {
  const say = words();
  const [uploaded, setUploaded] = useState(pending);
  const [notice, setNotice] = useState<ComponentChildren>();
  const [isBusy, setBusy] = useState(false);
  useUnlockedKeys();
  const hasKey = publishingKey() !== undefined;
  const { value, again } = useLoaded(
    async (signal) =>
      hasKey
        ? fetchHosting(hostClient(host, product, signal)).then(
            (hosting) => ({ hosting, fault: undefined }),
            (fault) => ({ hosting: undefined, fault: asHostFault(fault) }),
          )
        : undefined,
    [hasKey, uploaded],
  );

  const cancel = <Button onClick={() => setNotice(undefined)}>{say.cancel}</Button>;
  const unlock = (next: () => void) =>
    setNotice([<p>{say.needsKey}</p>, <UnlockKeys actions={cancel} onUnlocked={next} />]);

  const chooseVersion = (list: Uploaded, { newest, contracts }: Stranded) => (
    <Banner
      tone="warning"
      title={say.stranded(newest)}
      actions={[...new Set(contracts.map(({ version }) => version)), newest].map((version) => (
        <Button key={version} onClick={() => publishNext(list, { version })}>
          {say.publishFor(version)}
        </Button>
      ))}
    >
      <p>{say.strandedWhy}</p>
      {contracts.map(({ id }) => (
        <p key={id}>
          <SubjectLink id={id} />
        </p>
      ))}
    </Banner>
  );

  async function publishNext(list: Uploaded, options: Publishing = {}): Promise<void> {
    if (!publishingKey()) return unlock(() => publishNext(list, options));
    setNotice(undefined);
    setBusy(true);
    try {
      const stranded = options.version ? undefined : await strandedBuyers(product, seller);
      if (stranded?.contracts.length) return setNotice(chooseVersion(list, stranded));
      const { n, isNew } = await publish(host, product, list, options);
      setNotice(
        <Banner tone={isNew ? "valid" : "info"} title={(isNew ? say.published : say.unchanged)(n)} />,
      );
      setUploaded(undefined);
      onPublished();
    } catch (fault) {
      const option =
        fault instanceof LedgerError &&
        (["allowShrink", "allowWithdrawn"] as const).find((one) => one === fault.field);
      if (!option) return setNotice(<HostProblem fault={asHostFault(fault)} />);
      const anyway = (
        <Button kind="danger" onClick={() => publishNext(list, { ...options, [option]: true })}>
          {say.publishAnyway}
        </Button>
      );
      setNotice(
        <Banner tone="warning" title={say[option].title} actions={anyway}>
          {say[option].why}
        </Banner>,
      );
    } finally {
      setBusy(false);
    }
  }

  const { hosting, fault } = value ?? {};
  const newest = hosting?.newest;
  const change = (next: Uploaded | undefined) => {
    setNotice(undefined);
    setUploaded(next);
  };
  return (
    <>
      {hosting && (
        <Facts
          rows={[
            [say.newest, newest ? revisionText(newest) : say.none],
            [say.storage, say.used(byteSize(hosting.usedBytes), byteSize(hosting.quotaBytes))],
          ]}
        />
      )}
      {fault && <HostProblem fault={fault} actions={<Button onClick={again}>{say.tryAgain}</Button>} />}
      {!hasKey && !notice && (
        <div class="actions">
          <Button onClick={() => unlock(() => setNotice(undefined))}>{say.showNewest}</Button>
        </div>
      )}
      {newest && children}
      <Upload
        host={host}
        subject={product}
        value={uploaded}
        onChange={change}
        onBusy={(isUploading) => isUploading && setNotice(undefined)}
        actions={
          <Button kind="primary" disabled={isBusy} onClick={() => uploaded && publishNext(uploaded)}>
            {say.publish}
          </Button>
        }
      />
      {uploaded && <p class="quiet">{say.unpublished}</p>}
      {notice}
      {hosting && <Withdraw {...{ host, product }} revisions={hosting.revisions} onWithdrawn={again} />}
      {hosting && hosting.unusedBytes > 0 && !uploaded && (
        <DeleteUploads {...{ host, seller }} onDeleted={again}>
          {say.unused(byteSize(hosting.unusedBytes))}
        </DeleteUploads>
      )}
    </>
  );
}
