import { DownloadButton } from "../components/DownloadButton.tsx";
import { downloadText } from "../download.ts";
import { words } from "../ledger/words.ts";
import { proofFile } from "./check.ts";

/** Saves a record's receipt byte for byte, as the verifiers require. */
export function Receipt({ id }: { id: string }) {
  const save = async () =>
    downloadText(
      `${id.slice(0, 12)}.receipt.json`,
      "application/json",
      await proofFile(`/v1/records/${id}/receipt`),
    );
  return <DownloadButton save={save}>{words().receipt}</DownloadButton>;
}
