// Contains the command line's whole catalogue, so it is loaded only when a Chinese page shows an error.
// The web UI shares that catalogue, because a second translation would drift.

import { outcomeOf, remedyFor } from "./outcome.ts";
import { translate } from "./translate.ts";
import type { Explain } from "./types.ts";

const files = import.meta.glob<Record<string, string>>("../../../../definitions/locale/zh/*.json", {
  eager: true,
  import: "default",
});
const catalogue = new Map(Object.values(files).flatMap((file) => Object.entries(file)));

export const inChinese: Explain = ({ code = "", detail, message }) => {
  // The SDK supplies no message, but a detail without arguments is its own id.
  const text = translate(message ?? { id: detail }, catalogue) ?? "";
  const isTranslated = /\p{Script=Han}/u.test(text);
  const outcome = outcomeOf(code);
  const remedy = remedyFor(code);
  return {
    title: outcome?.zh,
    cause: isTranslated ? text : (catalogue.get(outcome?.cause ?? "") ?? ""),
    remedy: catalogue.get(remedy) ?? remedy,
    original: isTranslated ? undefined : detail,
  };
};
