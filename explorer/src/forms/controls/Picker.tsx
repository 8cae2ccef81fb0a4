import { useState } from "preact/hooks";
import { Button } from "../../components/Button.tsx";
import type { ControlProps } from "../../components/Field.tsx";
import { visibleText } from "../../components/visible_text.ts";
import { useLoaded } from "../../loaded.ts";
import type { Source } from "../model.ts";
import { words } from "../words.ts";

interface Props extends ControlProps {
  readonly source: Source;
  readonly by: string;
  readonly dependencies?: readonly string[];
  readonly optional?: boolean;
  readonly value: string;
  readonly onChange: (value: string) => void;
}

const otherOption = "?other";
const maxMatches = 8;

/** An <option> cannot contain <UserText>. */
export const escaped = (text: string) =>
  visibleText(text, () => "␣␣")
    .map((piece) => (piece.named ? `[${piece.text}]` : piece.text))
    .join("");

/** A list of likely values. Its last option opens a box to search for any other value, or to type it. */
export function Picker({ source, by, dependencies = [], optional, value, onChange, ...control }: Props) {
  const [isTyping, setTyping] = useState(false);
  const list = useLoaded(async () => source.list(by, dependencies), [by, ...dependencies]);
  const unlisted = isTyping || list.value?.some(([listed]) => listed === value) ? "" : value;
  const name = useLoaded(async () => unlisted && source.describe?.(unlisted), [unlisted]).value;
  const query = isTyping ? value.trim() : "";
  const matches = useLoaded(async (signal) => (query ? source.search?.(query, signal) : undefined), [query]);
  const say = words();
  const pick = (picked: string) => {
    setTyping(picked === otherOption);
    onChange(picked === otherOption ? "" : picked);
  };
  const failed = [list, matches].find(({ problem }) => problem);
  const prompt = source.other && say[source.other];
  return (
    <div class="picker">
      <select
        {...control}
        value={isTyping ? otherOption : value}
        onChange={(event) => pick(event.currentTarget.value)}
      >
        <option value="">
          {!list.value && !list.problem ? say.loading : optional ? say.none : say.choose}
        </option>
        {unlisted && <option value={unlisted}>{escaped(name || unlisted)}</option>}
        {list.value?.map(([listed, text]) => (
          <option key={listed} value={listed}>
            {escaped(text)}
          </option>
        ))}
        {prompt && <option value={otherOption}>{say.other}</option>}
      </select>
      {isTyping && (
        <input
          type="text"
          aria-label={prompt}
          placeholder={prompt}
          maxLength={200}
          value={value}
          onInput={(event) => onChange(event.currentTarget.value)}
        />
      )}
      {matches.value?.slice(0, maxMatches).map(([found, text]) => (
        <Button key={found} kind="link" onClick={() => pick(found)}>
          {escaped(text)}
        </Button>
      ))}
      {matches.value?.length === 0 && <p class="quiet">{say.noMatches}</p>}
      {failed && (
        <p class="quiet">
          {say.listFailed}{" "}
          <Button kind="link" onClick={failed.again}>
            {say.retry}
          </Button>
        </p>
      )}
    </div>
  );
}
