import { useEffect } from "preact/hooks";
import { chooseLanguage, language, locale } from "../language.ts";

/** `redraw` must render the whole page again, because no component listens for the language. */
export function LanguageSwitch({ redraw }: { redraw: () => void }) {
  const other = language() === "en" ? "zh" : "en";
  useEffect(() => {
    document.documentElement.lang = locale();
  }, [other]);
  const choose = () => {
    chooseLanguage(other);
    redraw();
  };
  return (
    <button type="button" class="link" lang={other} onClick={choose}>
      {other === "zh" ? "中文" : "English"}
    </button>
  );
}
