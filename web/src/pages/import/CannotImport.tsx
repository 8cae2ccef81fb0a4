import type { Refusal } from "circula/tables";
import { Banner } from "../../components/Banner.tsx";
import { UserText } from "../../components/UserText.tsx";
import { language } from "../../language.ts";
import { settingHint } from "../../month_end/ReadingOptions.tsx";
import { words } from "./words.ts";

const refusalText = (refusal: Refusal) =>
  (language() === "zh" ? refusal.zh : refusal.message) + settingHint(refusal);

export const CannotImport = ({ cause }: { cause: string | Refusal }) => (
  <Banner tone="down" title={words().cannotImport}>
    <UserText text={typeof cause === "string" ? cause : refusalText(cause)} most={600} />
  </Banner>
);
