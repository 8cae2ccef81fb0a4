import { legacyHookDecode } from "@exodus/bytes/encoding-browser.js";

/** A fault in the user's input. The message is shown beside the field. */
export class InputError extends Error {
  readonly field: "keys" | "passphrase" | "address" | "policy" | "code" | "password";

  constructor(field: InputError["field"], message: string) {
    super(message);
    this.field = field;
  }
}

export const isMailAddress = (text: string) => /^[!-?A-~]+@[\w-]+(\.[\w-]+)+$/.test(text);

/** Undoes what Windows tools do to a text file: byte-order marks, UTF-16 and CR LF. Undefined if too large or unreadable. */
export async function readText(file: Blob, maxBytes: number): Promise<string | undefined> {
  const buffer = file.size <= maxBytes && (await file.arrayBuffer().catch(() => undefined));
  if (!buffer) return undefined;
  return legacyHookDecode(buffer).replaceAll(/\r\n?/g, "\n");
}
