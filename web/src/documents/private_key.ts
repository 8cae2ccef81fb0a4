/** Ignores zero bytes, so that it also finds a key in UTF-16 text that was decoded as UTF-8. */
export const containsPrivateKey = (text: string) =>
  /-----BEGIN [A-Z0-9 ]*PRIVATE KEY-----/.test(text.replaceAll("\0", ""));
