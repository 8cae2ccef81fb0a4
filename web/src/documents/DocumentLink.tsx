import type { Portal } from "../portal/client.ts";
import type { PortalDocument } from "../portal/types.ts";
import { FileOpener } from "./FileOpener.tsx";
import { portalsOf } from "./portals.ts";
import { type Access, download } from "./transfer.ts";
import { words } from "./words.ts";

interface Props extends Omit<Access, "portal"> {
  readonly document: PortalDocument;
  readonly portal?: Portal | undefined;
  readonly startsOpen?: boolean;
}

/** Opens a stored document after checking it against `document.digest`, or states why there is no file. */
export function DocumentLink({ document, of, portal, seed, startsOpen }: Props) {
  const { status, digest, name = digest, size_bytes } = document;
  if (status !== "stored")
    return <span class="quiet">{words().statuses[status === "missing" && !of ? "unknown" : status]}</span>;
  const load = async () => {
    const source = portal ?? (await portalsOf(of ?? ""))[0];
    return download(document, { portal: source, of, seed });
  };
  return (
    <FileOpener key={digest} name={name} size={Number(size_bytes)} load={load} startsOpen={startsOpen} />
  );
}
