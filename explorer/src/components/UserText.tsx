import { useState } from "preact/hooks";
import { count } from "../amount.ts";
import { visibleText } from "./visible_text.ts";
import { words } from "./words.ts";

interface Props {
  readonly text: string;
  /** Longer text is truncated until the user expands it. */
  readonly most?: number;
}

/** Text from a record. Invisible characters are named, and its direction cannot affect the text around it. */
export function UserText({ text, most = 200 }: Props) {
  const [whole, setWhole] = useState(false);
  const say = words();
  const characters = Array.from(text);
  const isCut = !whole && characters.length > most;
  const shown = isCut ? characters.slice(0, most).join("") : text;
  return (
    <>
      <bdi class="user-text">
        {visibleText(shown, say.blanks).map(({ text: piece, named }) =>
          named ? <code>{piece}</code> : piece,
        )}
      </bdi>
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
