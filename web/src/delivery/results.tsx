// The results of the panel's buttons.
import type { DataFile } from "circula";
import { tokenLifetimes } from "circula/internal";
import { Copy } from "lucide-preact";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { count } from "../amount.ts";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { UserText } from "../components/UserText.tsx";
import { pinnedChainId } from "../connection.ts";
import { downloadFile, downloadText } from "../download.ts";
import { moment } from "../time.ts";
import { words } from "./words.ts";

/** Uses another tab, so that a page from the connector can never replace the signing app. */
export function startDownload(link: string): void {
  open(link, "_blank", "noopener,noreferrer");
}

const fetchedBytesMax = 256 * 2 ** 20;

/** A browser opens a tab only just after a click, so later the page fetches the file itself. False if it cannot. */
export async function saveFile(link: string, name: string): Promise<boolean> {
  if (navigator.userActivation?.isActive !== false) {
    startDownload(link);
    return true;
  }
  const headers = { "Circula-Chain": pinnedChainId() ?? "" };
  const response = await fetch(link, { headers, cache: "no-store", redirect: "error" }).catch(
    () => undefined,
  );
  const fits = response?.ok && Number(response.headers.get("Content-Length") ?? Infinity) <= fetchedBytesMax;
  const content = await (fits ? response.blob() : response?.body?.cancel())?.catch(() => undefined);
  if (content) downloadFile(name, content);
  return Boolean(content);
}

/** False if the browser refuses, as some do after a slow request. */
export const copy = (text: string) =>
  navigator.clipboard.writeText(text).then(
    () => true,
    () => false,
  );

export function FileFacts({ file: { name, size_bytes, salt } }: { file: DataFile }) {
  const say = words();
  return (
    <>
      <p>{say.fileFacts(<UserText text={name} />, count(size_bytes))}</p>
      {salt && (
        <p>
          {say.salted}{" "}
          <Button
            kind="link"
            onClick={() => downloadText(`${name}.salt`, "application/octet-stream", `${salt}\n`)}
          >
            {say.saveSalt}
          </Button>
        </p>
      )}
    </>
  );
}

interface StartedProps {
  readonly link: string;
  readonly hasStarted: boolean;
  readonly children: ComponentChildren;
}

export function Started({ link, hasStarted, children }: StartedProps) {
  const say = words();
  // A browser may block the tab if the connector was slow to respond.
  const retry = <Button onClick={() => startDownload(link)}>{hasStarted ? say.retry : say.download}</Button>;
  return (
    <Banner tone="valid" title={hasStarted ? say.started : say.ready} actions={retry}>
      {children}
    </Banner>
  );
}

interface LinkProps {
  readonly link: string;
  readonly createdMs: number;
  readonly isCopied: boolean;
  readonly children?: ComponentChildren;
}

export function LinkCreated({ link, createdMs, isCopied, children }: LinkProps) {
  const say = words();
  return (
    <Banner tone="valid" title={isCopied ? say.linkCopied : say.linkCreated}>
      {children}
      <p>{say.linkWarning(moment(createdMs + tokenLifetimes.link * 1000))}</p>
      {!isCopied && [<p>{say.notCopied}</p>, <pre class="secret">{link}</pre>]}
    </Banner>
  );
}

export interface NewKeyFacts {
  readonly key: string;
  readonly name: string;
  readonly keyFile: string;
  readonly issuedS: number;
  readonly expiresS: number;
  readonly remaining: string | undefined;
  readonly example: string | undefined;
}

export function NewKey({ of, onDone }: { of: NewKeyFacts; onDone: () => void }) {
  const { key, keyFile, expiresS, remaining, example } = of;
  const say = words();
  const [outcome, setOutcome] = useState("");
  const copyButton = (label: string, text: string) => (
    <Button icon={Copy} onClick={async () => setOutcome((await copy(text)) ? say.copied : say.notCopied)}>
      {label}
    </Button>
  );
  return (
    <Banner tone="valid" title={say.newKey}>
      <div class="stack">
        <div>
          <p>{say.shownOnce}</p>
          <p>{say.keyEnds(moment(expiresS * 1000), <UserText text={keyFile} />)}</p>
          {remaining && <p>{say.remaining(count(remaining))}</p>}
        </div>
        <pre class="secret">{key}</pre>
        {example && [<h3>{say.example}</h3>, <pre class="secret">{example}</pre>]}
        <div class="actions">
          {copyButton(say.copyKey, key)}
          {example && copyButton(say.copyExample, example)}
          <Button onClick={onDone}>{say.done}</Button>
          <span>{outcome}</span>
        </div>
      </div>
    </Banner>
  );
}
