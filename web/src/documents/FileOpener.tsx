import { base64 } from "@scure/base";
import { Download } from "lucide-preact";
import { useEffect, useState } from "preact/hooks";
import { byteSize } from "../amount.ts";
import { Button } from "../components/Button.tsx";
import { Loading } from "../components/Loading.tsx";
import { PlainText } from "../components/PlainText.tsx";
import { Problem } from "../components/Problem.tsx";
import { escaped } from "../components/visible_text.ts";
import { downloadFile } from "../download.ts";
import { useAttempt } from "../identity/use_attempt.ts";
import { fault } from "./fault.ts";
import { isPlainText } from "./fields.ts";
import { words } from "./words.ts";

interface Props {
  readonly name: string;
  readonly size: number;
  /** Returns the file once it has matched its digest. */
  readonly load: () => Promise<File>;
  readonly startsOpen?: boolean | undefined;
}

export async function textOf(file: File): Promise<string> {
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(await file.arrayBuffer());
  } catch {
    throw fault("NOT_TEXT", words().notText);
  }
}

const isPicture = (name: string) => /\.(png|jpe?g)$/i.test(name);

/** The stated type keeps a browser from reading the content as SVG or as a page. */
const pictureUrl = async (file: File) =>
  `data:image/${/png$/i.test(file.name) ? "png" : "jpeg"};base64,${base64.encode(new Uint8Array(await file.arrayBuffer()))}`;

/** Saves a file, or shows it as plain text or as a picture. The browser never runs its content. */
export function FileOpener({ name, size, load, startsOpen }: Props) {
  const say = words();
  const { attempt, isBusy, problem } = useAttempt();
  const [isSaved, setSaved] = useState(false);
  const [text, setText] = useState<string>();
  const save = async () => {
    setSaved(false);
    const file = await load();
    downloadFile(file.name, file);
    setSaved(true);
  };
  const toggle = async () =>
    setText(text === undefined ? await (isPicture(name) ? pictureUrl : textOf)(await load()) : undefined);
  const canShow = isPlainText(name, size) || isPicture(name);
  useEffect(() => void (startsOpen && canShow && attempt(toggle)), []);
  return (
    <div class="document">
      <div class="row">
        <Button kind="link" icon={Download} disabled={isBusy} onClick={() => attempt(save)}>
          <bdi class="user-text">{escaped(name)}</bdi>
        </Button>
        <span class="quiet">{byteSize(size)}</span>
        {canShow && (
          <Button kind="link" disabled={isBusy} onClick={() => attempt(toggle)}>
            {text === undefined ? say.read : say.hide}
          </Button>
        )}
        {isBusy && <Loading />}
        <span class="quiet" role="status">
          {isSaved && say.saved}
        </span>
      </div>
      {problem && <Problem problem={problem} />}
      {text !== undefined &&
        (isPicture(name) ? (
          <img class="document-image" src={text} alt={name} />
        ) : (
          <PlainText text={text} isDocument />
        ))}
    </div>
  );
}
