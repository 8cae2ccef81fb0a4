// XML within the vocabulary's limits, with namespace prefixes removed. Unlike DOMParser, a streaming parser can stop at
// a limit, and expands no entities.
import { SaxesParser } from "saxes";
import { checkLimit, Refusal } from "./refusal.ts";
import { captures, matches } from "./vocabulary.ts";

export interface XmlElement {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly children: XmlElement[];
  text: string;
}

/** Only the fifth edition of XML 1.0 allows these in names. The binary's parser follows the fourth. */
const newerNameCharacter = /[^!-~\p{L}]|[\uf900-\u{10ffff}]/u;

const localName = (name: string): string => name.slice(name.indexOf(":") + 1);

/** Exports copy a payer's name into XML without escaping it. This also drops the declaration, whose encoding no longer applies. */
const repaired = (text: string): string =>
  text
    .slice(captures("xml_declaration", text)[0]?.length)
    .replaceAll(/[^\t\n\r -\uffff]/g, " ")
    .replaceAll(/<!\[CDATA\[.*?(?:\]\]>|$)|&/gs, (found, at: number, all: string) =>
      found === "&" && !matches("xml_reference", all.slice(at, at + 12)) ? "&amp;" : found,
    );

/** Returns the root element. The text must be well-formed, except for bare ampersands and control characters. */
export function parseXml(text: string): XmlElement {
  let tags = 0;
  for (let at = text.indexOf("<"); at >= 0; at = text.indexOf("<", at + 1)) tags += 1;
  checkLimit("xml_tags", tags);
  let root: XmlElement | undefined;
  const open: XmlElement[] = [];
  const addText = (more: string): void => {
    const element = open.at(-1);
    if (element) element.text += more;
  };
  const parser = new SaxesParser();
  parser.on("error", () => {
    throw new Refusal("xml");
  });
  parser.on("opentag", ({ name, attributes }) => {
    if (newerNameCharacter.test(name + Object.keys(attributes).join(""))) throw new Refusal("xml");
    const element = { name: localName(name), attributes, children: [], text: "" };
    root ??= element;
    open.at(-1)?.children.push(element);
    checkLimit("xml_depth", open.push(element));
  });
  parser.on("closetag", () => open.pop());
  parser.on("text", addText);
  parser.on("cdata", addText);
  parser.write(repaired(text)).close();
  if (!root) throw new Refusal("xml");
  return root;
}

/** All elements at a path such as "NtryDtls/TxDtls". */
export const elements = (parent: XmlElement | undefined, path: string): XmlElement[] =>
  path
    .split("/")
    .reduce(
      (found, step) => found.flatMap(({ children }) => children.filter(({ name }) => name === step)),
      parent ? [parent] : [],
    );

export const element = (parent: XmlElement | undefined, path: string): XmlElement | undefined =>
  elements(parent, path)[0];

export const attribute = (owner: XmlElement | undefined, name: string): string =>
  Object.entries(owner?.attributes ?? {}).find(
    ([key]) => localName(key) === name && !key.startsWith("xmlns:"),
  )?.[1] ?? "";
