import { SearchField } from "../../components/SearchField.tsx";
import { Sentence } from "../../components/Sentence.tsx";
import { words as componentWords } from "../../components/words.ts";
import { words } from "./words.ts";

/** Whoever is no party sees what everybody may. The node does not say whether there is such a deal. */
export function NotParty({ isSignedIn }: { isSignedIn: boolean }) {
  const say = words();
  return (
    <>
      <Sentence title={say.title}>{isSignedIn ? say.notParty : say.forParties}</Sentence>
      <p>{say.whoReads}</p>
      {!isSignedIn && <p>{componentWords().signInWhy}</p>}
      <p>{say.everybody}</p>
      <SearchField />
    </>
  );
}
