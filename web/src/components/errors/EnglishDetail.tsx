import { language } from "../../language.ts";
import { Disclosure } from "../Layout.tsx";
import { UserText } from "../UserText.tsx";
import { words } from "../words.ts";

/** A text that exists only in English. Chinese pages collapse it. */
export function EnglishDetail({ text }: { text: string | undefined }) {
  if (!text) return null;
  const paragraph = (
    <p lang="en">
      <UserText text={text} most={600} />
    </p>
  );
  return language() === "en" ? paragraph : <Disclosure title={words().englishDetail}>{paragraph}</Disclosure>;
}
