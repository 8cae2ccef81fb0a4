import { useEffect, useState } from "preact/hooks";
import { to } from "../address.ts";
import { useDrop } from "../drop.ts";
import { fileDigest } from "../file_digest.ts";
import { Button, FileButton } from "./Button.tsx";
import { FieldError } from "./Field.tsx";
import { words } from "./words.ts";

/** Hashes a file in the browser, and opens `page` with its digest. */
export function FileField({ page = "find" }: { page?: string }) {
  const [file, setFile] = useState<File>();
  const [bytesRead, setBytesRead] = useState(0);
  const [error, setError] = useState<string>();
  const say = words();
  useDrop((files) => setFile(files?.[0]));

  useEffect(() => {
    if (!file) return;
    const stop = new AbortController();
    setError(undefined);
    setBytesRead(0);
    void fileDigest(file, { signal: stop.signal, onProgress: setBytesRead })
      .then(
        (digest) => location.assign(to(page, digest)),
        () => stop.signal.aborted || setError(say.unreadable(file.name)),
      )
      .finally(() => stop.signal.aborted || setFile(undefined));
    return () => stop.abort();
  }, [file, page]);

  if (file) {
    return (
      <div class="row">
        <progress aria-label={say.loading} max={file.size} value={bytesRead} />
        <Button onClick={() => setFile(undefined)}>{say.cancel}</Button>
      </div>
    );
  }
  return (
    <div class="row">
      <FileButton onFiles={([first]) => setFile(first)}>{say.chooseFile}</FileButton>
      <span class="quiet">{say.notUploaded}</span>
      <FieldError>{error}</FieldError>
    </div>
  );
}
