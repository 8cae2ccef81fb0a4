import { useEffect, useState } from "preact/hooks";
import { to } from "../../address.ts";
import type { DigestNews } from "../../digest_worker.ts";
import { useDrop } from "../../drop.ts";
import { words } from "./words.ts";

interface Reading {
  readonly file: File;
  readonly read: number;
  readonly failed?: boolean;
}

/** Looks a file up by its digest, on the page that is named. The file is not sent anywhere. */
export function FileField({ page = "find" }: { page?: string }) {
  const [reading, setReading] = useState<Reading>();
  const file = reading?.file;
  const take = (files: FileList | null | undefined) => {
    const [first] = files ?? [];
    if (first) setReading({ file: first, read: 0 });
  };
  useDrop(take);

  useEffect(() => {
    if (!file) return;
    const worker = new Worker(new URL("../../digest_worker.ts", import.meta.url), { type: "module" });
    worker.onmessage = ({ data }: MessageEvent<DigestNews>) => {
      if ("digest" in data) location.hash = to(page, data.digest);
      else setReading({ file, read: 0, ...data });
    };
    worker.postMessage(file);
    return () => worker.terminate();
  }, [file, page]);

  const say = words();
  if (!reading) {
    return (
      <p class="file-field">
        {say.orFile}{" "}
        <label>
          <input type="file" onChange={(event) => take(event.currentTarget.files)} />
          <span>{say.chooseFile}</span>
        </label>
        {say.orDrop}
      </p>
    );
  }
  const { name, size } = reading.file;
  const percent = size === 0 ? 100 : Math.floor((reading.read / size) * 100);
  return (
    <p class="file-field" role="status">
      {reading.failed ? say.unreadable(name) : say.reading(name, percent)}{" "}
      <button type="button" onClick={() => setReading(undefined)}>
        {reading.failed ? say.chooseFile : say.stop}
      </button>
    </p>
  );
}
