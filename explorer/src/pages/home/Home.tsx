import { FileField } from "../../components/FileField.tsx";
import { SearchField } from "../../components/SearchField.tsx";
import { Sentence } from "../../components/Sentence.tsx";
import { KeptBy } from "./KeptBy.tsx";
import { words } from "./words.ts";
import "./home.css";

export default function Home() {
  const say = words();
  return (
    <div class="home">
      <Sentence title={say.title}>{say.question}</Sentence>
      <SearchField hint={say.field} button={say.search} isLarge />
      <FileField />
      <KeptBy />
    </div>
  );
}
