import { standardTitles } from "circula/internal";
import { UserText } from "../../components/UserText.tsx";
import { language } from "../../language.ts";

export const knownStandards = Object.keys(standardTitles.en);

export const standardTitle = (code: string) =>
  (knownStandards.includes(code) && standardTitles[language()][code]) || "";

/** The code, followed by its short title if it has one. */
export function Standard({ code }: { code: string }) {
  return (
    <>
      <UserText text={code} /> <span class="quiet">{standardTitle(code)}</span>
    </>
  );
}
