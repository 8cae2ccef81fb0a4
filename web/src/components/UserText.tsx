import { useState } from "preact/hooks";
import { count } from "../amount.ts";
import { withheldMark } from "../api_types.ts";
import { visibleText } from "./visible_text.ts";
import { words } from "./words.ts";

interface Props {
  readonly text: string;
  /** Longer text is truncated until the user expands it. */
  readonly most?: number;
  /** Links the text, but not the button that expands it. */
  readonly href?: string;
}

/** Text from a record. Invisible characters are named, and its direction cannot affect the text around it. */
export function UserText({ text, most = 200, href }: Props) {
  const [whole, setWhole] = useState(false);
  const say = words();
  const characters = Array.from(text);
  const isCut = !whole && characters.length > most;
  const shown = isCut ? characters.slice(0, most).join("") : text;
  const pieces = visibleText(shown, say.blanks).map(({ text: piece, named }) =>
    named ? <code>{piece}</code> : piece,
  );
  const isolated = <bdi class="user-text">{text === withheldMark ? say.withheldText : pieces}</bdi>;
  return (
    <>
      {href ? <a href={href}>{isolated}</a> : isolated}
      {isCut && (
        <span class="quiet">
          {say.cutOff(count(characters.length))}{" "}
          <button type="button" class="link" onClick={() => setWhole(true)}>
            {say.wholeText}
          </button>
        </span>
      )}
    </>
  );
}

/** A reason or remark from a record, below what it explains. Empty text displays nothing. */
export function UserNote({ text }: { text: string | undefined }) {
  return text ? (
    <div class="quiet">
      <UserText text={text} />
    </div>
  ) : null;
}
