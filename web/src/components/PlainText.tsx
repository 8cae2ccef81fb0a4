import type { VNode } from "preact";
import { visibleText } from "./visible_text.ts";
import { words } from "./words.ts";

/** Like <UserText>, for a message or a text file: its line breaks and indentation stay. A document scrolls in a frame. */
export function PlainText({ text, isDocument }: { text: string; isDocument?: boolean }) {
  const pieces = text
    .replaceAll("\r\n", "\n")
    .split(/([\p{Zs}\t\n]+)/u)
    .flatMap((part, at) => (at % 2 ? { text: part, named: false } : visibleText(part, words().blanks)));
  const content: (string | VNode)[] = [];
  for (const { text: piece, named } of pieces) {
    if (named) content.push(<code>{piece}</code>);
    else content.push(typeof content.at(-1) === "string" ? `${content.pop()}${piece}` : piece);
  }
  const frame = isDocument && { class: "user-text plain-text document-text", tabIndex: 0 };
  return (
    <div class="user-text plain-text" {...frame}>
      {content}
    </div>
  );
}
