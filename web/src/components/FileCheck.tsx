import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { fileDigest } from "../file_digest.ts";
import { useLoaded } from "../loaded.ts";
import { Banner } from "./Banner.tsx";
import { FileButton } from "./Button.tsx";
import { Loading } from "./Loading.tsx";
import { UserText } from "./UserText.tsx";
import { words } from "./words.ts";

interface Props {
  readonly label: string;
  readonly hint: ComponentChildren;
  /** The message for each expected SHA-256 digest, in hex. */
  readonly matches: ReadonlyMap<string, string>;
  readonly mismatch: string;
  /** In hex, if the digests are salted. */
  readonly salt?: string;
  readonly onChecked?: (matches: boolean) => void;
}

/** Compares a local file with digests from the ledger. */
export function FileCheck({ label, hint, matches, mismatch, salt = "", onChecked }: Props) {
  const [file, setFile] = useState<File>();
  const { value: result } = useLoaded(
    async (signal) =>
      file && { file, digest: await fileDigest(file, { salt, signal }).catch(() => undefined) },
    [file, salt],
  );
  const match = result?.digest && matches.get(result.digest);
  useEffect(() => result && onChecked?.(Boolean(match)), [result]);
  return (
    <>
      <div class="row">
        <FileButton onFiles={([first]) => setFile(first)}>{label}</FileButton>
        <span class="quiet">{hint}</span>
      </div>
      {file && !result && <Loading />}
      {result && (
        <Banner tone={match ? "valid" : "down"} title={<UserText text={result.file.name} />}>
          {match || (result.digest ? mismatch : words().unreadable(result.file.name))}
        </Banner>
      )}
    </>
  );
}
