import { useState } from "preact/hooks";
import { count } from "../../amount.ts";
import { Banner } from "../../components/Banner.tsx";
import { Button, FileButton } from "../../components/Button.tsx";
import { downloadText } from "../../download.ts";
import { useDrop } from "../../drop.ts";
import { type Comparison, compareWith } from "./compare.ts";
import { words } from "./words.ts";

/** As much as a receipt can have; a checkpoint is far smaller. */
const fileBytesMax = 64 * 1024 * 1024;

/** Takes another node's checkpoint, and says whether both show one ledger. */
export function Compare() {
  const say = words();
  const [text, setText] = useState("");
  const [state, setState] = useState<Comparison | "comparing" | "failed">();
  const compare = (file: string) => {
    setState("comparing");
    compareWith(file).then(setState, () => setState("failed"));
  };
  const take = async (files: Iterable<File> | undefined) => {
    const [file] = files ?? [];
    if (file) compare(file.size > fileBytesMax ? "" : await file.text());
  };
  useDrop(take);
  return (
    <div class="stack">
      <p>{say.how}</p>
      <textarea
        class="signed-text"
        aria-label={say.field}
        rows={6}
        spellcheck={false}
        value={text}
        onInput={({ currentTarget }) => setText(currentTarget.value)}
      />
      <div class="actions">
        <Button onClick={() => compare(withLastLine(text))} disabled={text.trim() === ""}>
          {say.compare}
        </Button>
        <FileButton onFiles={take}>{say.choose}</FileButton>
      </div>
      <div role="status">{state && <Result of={state} />}</div>
    </div>
  );
}

/** What people select in a browser may lack the end of its last line, or have blanks around it. */
const withLastLine = (text: string) => `${text.trim()}\n`;

function Result({ of }: { of: Comparison | "comparing" | "failed" }) {
  const say = words();
  if (typeof of === "string") return <p>{say[of]}</p>;
  switch (of.found) {
    case "same":
      return <p>{say.same(count(of.ownSize))}</p>;
    case "continued":
      return <p>{say.continued(count(of.otherSize), count(of.ownSize))}</p>;
    case "behind":
      return <p>{say.behind(count(of.ownSize), count(of.otherSize))}</p>;
    case "contradiction":
      return <Contradiction {...of} />;
    default:
      return <p>{say[of.found]}</p>;
  }
}

function Contradiction({ own, other }: Extract<Comparison, { found: "contradiction" }>) {
  const say = words();
  const save = (name: string, note: string) => downloadText(`checkpoint-${name}.txt`, "text/plain", note);
  return (
    <Banner tone="down" title={say.contradiction}>
      <p>{say.contradictionHow}</p>
      <p>
        <button type="button" onClick={() => save("this-node", own)}>
          {say.saveOwn}
        </button>{" "}
        <button type="button" onClick={() => save("other-node", other)}>
          {say.saveOther}
        </button>
      </p>
    </Banner>
  );
}
