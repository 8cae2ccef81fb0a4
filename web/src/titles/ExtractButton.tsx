import { DownloadButton } from "../components/DownloadButton.tsx";
import { downloadText } from "../download.ts";
import { words } from "./words.ts";

interface Props {
  readonly id: string;
  readonly certificate: string | undefined;
  readonly date: string;
  readonly disabled: boolean;
  readonly kind?: "primary";
}

export function ExtractButton({ id, certificate, date, ...button }: Props) {
  const save = async () => {
    const { extractOf } = await import("./extract.ts");
    downloadText(`extract-${certificate || id}-${date}.html`, "text/html", await extractOf(id, date));
  };
  return (
    <DownloadButton {...button} save={save}>
      {words().extract}
    </DownloadButton>
  );
}
