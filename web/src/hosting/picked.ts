// Turns chosen or dropped files into the paths of a folder.
import { isLitter } from "circula/internal";

export interface Picked {
  /** Of the one file or directory. Otherwise that of the first. */
  readonly name: string;
  readonly files: ReadonlyMap<string, File>;
  /** The files and directories of tools, and credentials. */
  readonly skipped: readonly string[];
}

type Entry = readonly [path: string, file: File | undefined];

/** The contents of a single directory become the folder. */
function pickedFrom(entries: readonly Entry[]): Picked {
  const [name = ""] = entries[0]?.[0].split("/") ?? [];
  const start = entries.every(([path]) => path.startsWith(`${name}/`)) ? name.length + 1 : 0;
  const files = new Map<string, File>();
  const skipped = new Set<string>();
  for (const [whole, file] of entries) {
    const path = whole.slice(start);
    const names = path.split("/");
    const at = names.findIndex(isLitter);
    if (at >= 0) skipped.add(names.slice(0, at + 1).join("/"));
    else if (file) files.set(path, file);
  }
  return { name, files, skipped: [...skipped] };
}

export const chosenFiles = (files: readonly File[]) =>
  pickedFrom(files.map((file) => [file.webkitRelativePath || file.name, file]));

async function entriesOf(entry: FileSystemEntry): Promise<Entry[]> {
  const path = entry.fullPath.slice(1);
  if (entry.isFile)
    return [[path, await new Promise<File>((done, fail) => (entry as FileSystemFileEntry).file(done, fail))]];
  const reader = (entry as FileSystemDirectoryEntry).createReader();
  const next = () => new Promise<FileSystemEntry[]>((done, fail) => reader.readEntries(done, fail));
  const found: Entry[][] = [];
  for (let batch = await next(); batch.length > 0; batch = await next()) {
    for (const child of batch)
      found.push(isLitter(child.name) ? [[`${path}/${child.name}`, undefined]] : await entriesOf(child));
  }
  return found.flat();
}

/** Call it during the drop event. Rejects for a directory in the signing app, because Chromium hides its contents from a local file. */
export async function droppedFiles({ items, files }: DataTransfer): Promise<Picked> {
  const entries = Array.from(items).flatMap((item) => item.webkitGetAsEntry() ?? []);
  if (!entries.some(({ isDirectory }) => isDirectory)) return chosenFiles([...files]);
  return pickedFrom((await Promise.all(entries.map(entriesOf))).flat());
}
