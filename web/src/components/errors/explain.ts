// Puts errors into the reader's language.

import { type Code, LedgerError } from "circula";
import { capitalised, language } from "../../language.ts";
import { useLoaded } from "../../loaded.ts";
import { words } from "../words.ts";
import { forCustomers } from "./for_customers.ts";
import type { Explain } from "./types.ts";

const inEnglish: Explain = ({ detail }) => ({ cause: detail ?? "" });
const withoutCatalogue: Explain = ({ detail }) => ({
  cause: "",
  remedy: words().reloadForCause,
  original: detail,
});

const loadChinese = () =>
  import("./chinese.ts").then(
    ({ inChinese }) => inChinese,
    () => withoutCatalogue,
  );

/** Undefined until the catalogue has loaded. A component that may have no error to show passes `isNeeded`. */
export function useExplain(isNeeded = true): Explain | undefined {
  const isChinese = language() === "zh";
  const loads = isChinese && isNeeded;
  const { value } = useLoaded(async () => (loads ? loadChinese() : undefined), [loads]);
  const explain = isChinese ? value : inEnglish;
  return (
    explain &&
    ((error) => {
      const { cause, ...rest } = explain(typeof error.detail === "string" ? error : { ...error, detail: "" });
      return { ...rest, cause: forCustomers(cause) };
    })
  );
}

/** The detail and message for a text that is already in the reader's language. */
export const inOwnWords = (text: string) => ({ detail: text, message: { id: "{}", arguments: [text] } });

/** An error that a page finds itself. `text` gives its cause and fix in the reader's language. */
export const pageError = (code: Code, text: string) =>
  new LedgerError(code, text, "", inOwnWords(text).message);

export const reportOf = ({ code, detail, userMessage }: LedgerError) => ({
  code,
  detail,
  ...(userMessage && { message: userMessage }),
});

/** Details are written without a full stop, and general causes with one. */
export const withFullStop = (cause: string) =>
  !cause || /[.。?？]$/.test(cause) ? cause : cause + words().fullStop;

/** A Chinese sentence can start with a field name, which keeps its case. */
export const sentenceCase = (cause: string) => (language() === "en" ? capitalised(cause) : cause);

/** Capitalises a cause, unless it starts with an id. The odd parts are ids and organisation codes. */
export const splitAtIds = (cause: string) =>
  cause.split(/\b([0-9A-Z]{18}|[a-z]{2}-[0-9a-z]{26})\b/).map((part, at) => (at ? part : sentenceCase(part)));
