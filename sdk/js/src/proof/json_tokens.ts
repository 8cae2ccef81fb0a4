// Where a text stops to be JSON, and what stands between its values: JSON.parse() says neither. It is for JSON that holds
// nothing but objects, lists and texts, as proof files do.

interface Token {
  /** A mark or a whole text; undefined where none begins, or none ends. */
  readonly token?: string;
  /** After it; or the place of what cannot stand there. */
  readonly end: number;
}

function* tokensOf(text: string): Generator<Token> {
  for (let at = 0; at < text.length;) {
    const character = text.charAt(at);
    if (" \t\r\n".includes(character)) {
      ++at;
      continue;
    }
    const { isWhole, end } =
      character === '"' ? endOfText(text, at + 1) : { isWhole: "{}[]:,".includes(character), end: at + 1 };
    if (!isWhole) {
      yield { end: character === '"' ? end : at };
      return;
    }
    yield { token: text.slice(at, end), end };
    at = end;
  }
}

/** `begin` is after the opening quote. */
function endOfText(text: string, begin: number): { isWhole: boolean; end: number } {
  for (let at = begin; at < text.length; ++at) {
    const character = text.charAt(at);
    if (character === '"') return { isWhole: true, end: at + 1 };
    if (character < " ") return { isWhole: false, end: at };
    if (character !== "\\") continue;
    const escaped = /^\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4})/.exec(text.slice(at, at + 6));
    if (!escaped) return { isWhole: false, end: text.length - at < 6 ? text.length : at };
    at += escaped[0].length - 1;
  }
  return { isWhole: false, end: text.length };
}

/** The tokens alone; undefined for a text that is not made of them. */
export function withoutBlanks(text: string): string | undefined {
  const tokens: string[] = [];
  for (const { token } of tokensOf(text)) {
    if (token === undefined) return undefined;
    tokens.push(token);
  }
  return tokens.join("");
}

/** Where the text stops to be the beginning of JSON; its length when it is cut off. */
export function jsonEndsAt(text: string): number {
  const value = '{["';
  const open: string[] = [];
  let expected = value; // how the next token may begin
  let before = 0;
  for (const { token, end } of tokensOf(text)) {
    if (token === undefined) return end;
    const mark = token.charAt(0);
    if (!expected.includes(mark)) return before;
    before = end;
    const isName = mark === '"' && expected.startsWith('"');
    if ("{[".includes(mark)) open.push(mark);
    if ("}]".includes(mark)) open.pop();
    const inObject = open.at(-1) === "{";
    if (isName) expected = ":";
    else if (mark === "{") expected = '"}';
    else if (mark === "[") expected = `${value}]`;
    else if (mark === ":") expected = value;
    else if (mark === ",") expected = inObject ? '"' : value;
    else expected = inObject ? ",}" : open.length > 0 ? ",]" : "end of the file";
  }
  return text.length;
}
