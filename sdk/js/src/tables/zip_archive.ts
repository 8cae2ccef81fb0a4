// The XML parts of a workbook's zip archive, within the limit on unpacked bytes.
import { gzipSync, unzipSync } from "fflate";
import { checkLimit, Refusal } from "./refusal.ts";
import { attribute, elements, parseXml, type XmlElement } from "./xml.ts";

export interface PartLink {
  /** The last segment, such as "styles". */
  readonly type: string;
  readonly path: string;
}

export class ZipArchive {
  readonly #bytes: Uint8Array;
  readonly #sizes = new Map<string, number>();
  #unpackedBytes = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
    this.#unzip((name, size) => {
      this.#sizes.set(name, size);
      return false;
    });
  }

  has(path: string): boolean {
    return this.#sizes.has(path);
  }

  xml(path: string): XmlElement {
    this.#unpackedBytes += this.#sizes.get(path) ?? 0;
    checkLimit("unpacked_bytes", this.#unpackedBytes);
    let entries = 0;
    const content = this.#unzip((name) => name === path && ++entries === 1)[path];
    if (entries !== 1 || !content || !this.#hasChecksum(path, content)) throw new Refusal("workbook");
    try {
      return parseXml(new TextDecoder("utf-8", { fatal: true }).decode(content));
    } catch (fault) {
      throw fault instanceof Refusal ? fault : new Refusal("xml");
    }
  }

  /** The relationships of a part, by their ids and in the order of these. */
  links(part: string): Map<string, PartLink> {
    const folder = part.slice(0, part.lastIndexOf("/") + 1);
    const list = `${folder}_rels/${part.slice(folder.length)}.rels`;
    const links = elements(this.has(list) ? this.xml(list) : undefined, "Relationship").map((link) => {
      const type = attribute(link, "Type").split("/").at(-1) ?? "";
      return [attribute(link, "Id"), { type, path: resolved(folder, attribute(link, "Target")) }] as const;
    });
    return new Map(links.sort(([a], [b]) => Number(a > b) - Number(a < b)));
  }

  #unzip(isWanted: (name: string, size: number) => boolean): Record<string, Uint8Array> {
    try {
      return unzipSync(this.#bytes, { filter: ({ name, originalSize }) => isWanted(name, originalSize) });
    } catch {
      throw new Refusal("workbook");
    }
  }

  /** fflate does not verify checksums. A gzip file ends with the CRC-32 that the zip directory has 30 bytes before the name. */
  #hasChecksum(path: string, content: Uint8Array): boolean {
    const bytes = this.#bytes;
    const hasAt = (at: number, part: Uint8Array) => part.every((byte, offset) => bytes[at + offset] === byte);
    const checksum = gzipSync(content, { level: 0 }).subarray(-8, -4);
    const name = new TextEncoder().encode(path);
    for (let at = bytes.length - name.length; at >= 46; at -= 1) {
      if (bytes[at - 46] === 0x50 && hasAt(at - 30, checksum) && hasAt(at, name)) return true;
    }
    return false;
  }
}

function resolved(folder: string, target: string): string {
  const steps: string[] = [];
  for (const step of (target.startsWith("/") ? target : folder + target).split("/")) {
    if (step === "..") steps.pop();
    else if (step && step !== ".") steps.push(step);
  }
  return steps.join("/");
}
