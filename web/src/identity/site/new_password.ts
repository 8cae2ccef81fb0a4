// Whoever copies the portal's store can guess passwords without limit, and tries these first.

export const minPassword = 12;

const commonWords = /p[a@]ssw[o0]rd|iloveyou|woaini|administrator|admin|welcome|circula|5201314|1314520/g;
const sequences = [
  "0123456789101112",
  "1234567890123456",
  "abcdefghijklmnopqrstuvwxyz",
  "qwertyuiopasdfghjklzxcvbnm",
  "1qaz2wsx3edc4rfv5tgb",
  "qazwsxedcrfvtgb",
  "1q2w3e4r5t6y7u8i",
  "q1w2e3r4t5y6u7i8",
  "!@#$%^&*()",
].flatMap((run) => [run, [...run].reverse().join("")]);

/** A common word, the mail address, a mobile number, a repetition and a sequence each count as one character. */
function effectiveLength(password: string, mail: string): number {
  let rest = password
    .replaceAll(mail, "?")
    .replaceAll(commonWords, "?")
    .replaceAll(/1[3-9]\d{9}/g, "?")
    .replaceAll(/(.+?)\1+/gu, "$1");
  let length = 0;
  for (; rest; length += 1) {
    let size = 0;
    while (size < rest.length && sequences.some((run) => run.includes(rest.slice(0, size + 1)))) size += 1;
    rest = rest.slice(size > 2 ? size : 1);
  }
  return length;
}

export function passwordFault(password: string, mail: string): "short" | "common" | undefined {
  const text = password.normalize("NFKC").toLowerCase();
  if ([...text].length < minPassword) return "short";
  return effectiveLength(text, mail.toLowerCase()) < minPassword / 2 ? "common" : undefined;
}
