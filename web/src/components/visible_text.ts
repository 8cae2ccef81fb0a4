// Text from records, made harmless for the eye: what cannot be seen, turns the direction of reading, or piles up
// on one letter, is named.

export interface Piece {
  readonly text: string;
  /** It stands for characters that would not show, or not where they are. */
  readonly named?: boolean;
}

// What Unicode says is not drawn, or breaks a line, and the blank of Braille.
const unseen = /[\p{C}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}\u2800]/u;
const emoji = /\p{Extended_Pictographic}|\p{Emoji_Modifier}/u;
const mostMarks = 4;

/** `blanks` puts a number of blanks in words, since several in a row are padding. */
export function visibleText(text: string, blanks: (count: number) => string): Piece[] {
  const pieces: Piece[] = [];
  let plain = "";
  const name = (what: string) => {
    if (plain) pieces.push({ text: plain });
    plain = "";
    pieces.push({ text: what, named: true });
  };

  const characters = Array.from(text);
  for (let at = 0; at < characters.length; at += 1) {
    const character = characters[at] as string;
    const run = runOf(characters, at);
    if (/\p{Zs}/u.test(character) && run > 1) {
      name(blanks(run));
      at += run - 1;
    } else if (/\p{M}/u.test(character) && run > mostMarks) {
      name(`${codePoint(character)} × ${run}`);
      at += run - 1;
    } else if (unseen.test(character) && !joinsEmoji(characters, at)) {
      name(character === "\n" ? "↵" : codePoint(character));
    } else {
      plain += character;
    }
  }
  if (plain) pieces.push({ text: plain });
  return pieces;
}

/** How many characters from here on are blanks, or marks. */
function runOf(characters: readonly string[], from: number): number {
  const kind = [/\p{Zs}/u, /\p{M}/u].find((each) => each.test(characters[from] as string));
  let to = from + 1;
  while (kind && to < characters.length && kind.test(characters[to] as string)) to += 1;
  return to - from;
}

function joinsEmoji(characters: readonly string[], at: number): boolean {
  const isJoiner = characters[at] === "\u200d" || characters[at] === "\ufe0f";
  return (
    (isJoiner && emoji.test(characters[at - 1] ?? "")) ||
    (characters[at] === "\u200d" && characters[at - 1] === "\ufe0f")
  );
}

function codePoint(character: string): string {
  return `U+${character.codePointAt(0)?.toString(16).toUpperCase().padStart(4, "0")}`;
}

/** An <option> cannot contain <UserText>. */
export const escaped = (text: string) =>
  visibleText(text, () => "␣␣")
    .map((piece) => (piece.named ? `[${piece.text}]` : piece.text))
    .join("");
