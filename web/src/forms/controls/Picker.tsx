import { useState } from "preact/hooks";
import { Button } from "../../components/Button.tsx";
import type { ControlProps } from "../../components/Field.tsx";
import { TextInput } from "../../components/Field.tsx";
import { escaped } from "../../components/visible_text.ts";
import { useLoaded } from "../../loaded.ts";
import type { Choice, Source } from "../model.ts";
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
const maxUnfiltered = 15;

const folded = (text: string) => text.normalize("NFKC").toLowerCase().replaceAll(/\s/g, "");

function optionsOf(choices: readonly Choice[]) {
  return [...new Set(choices.map(([, , group]) => group))].flatMap((label) => {
    const options = choices
      .filter(([, , group]) => group === label)
      .map(([value, text]) => (
        <option key={value} value={value}>
          {escaped(text)}
        </option>
      ));
    return label ? (
      <optgroup key={label} label={label}>
        {options}
      </optgroup>
    ) : (
      options
    );
  });
}

/** A list of likely values. Its last option opens a box to search for any other value, or to type it. */
export function Picker({ source, by, dependencies = [], optional, value, onChange, ...control }: Props) {
  const [isTyping, setTyping] = useState(false);
  const [filter, setFilter] = useState("");
  const list = useLoaded(async () => source.list(by, dependencies), [by, ...dependencies]);
  const choices = list.value ?? [];
  const matching = (typed: string) =>
    choices.filter(([id, text]) => [id, text].some((part) => folded(part).includes(folded(typed))));
  const filtered = matching(filter);
  const shown = choices.filter((choice) => choice[0] === value || filtered.includes(choice));
  const unlisted = isTyping || choices.some(([listed]) => listed === value) ? "" : value;
  const name = useLoaded(async () => unlisted && source.describe?.(unlisted), [unlisted]).value;
  const query = isTyping ? value.trim() : "";
  const matches = useLoaded(async (signal) => (query ? source.search?.(query, signal) : undefined), [query]);
  const say = words();
  const pick = (picked: string) => {
    setFilter("");
    setTyping(picked === otherOption);
    onChange(picked === otherOption ? "" : picked);
  };
  const failed = [list, matches].find(({ problem }) => problem);
  const prompt = source.other && say[source.other];
  const suggestions = filter.trim() ? filtered : matches.value;
  const type = (typed: string) => {
    setFilter(typed);
    const [sole, ...others] = matching(typed);
    // Typing on must not leave an earlier match selected.
    if (typed.trim()) onChange(sole && others.length === 0 ? sole[0] : "");
  };
  const pickSoleMatch = (event: KeyboardEvent) => {
    if (event.key !== "Enter" || event.isComposing) return;
    event.preventDefault();
    const [sole, ...others] = filtered;
    if (sole && others.length === 0) pick(sole[0]);
  };
  return (
    <div class="picker">
      {source.filter && !isTyping && (choices.length > maxUnfiltered || filter) && (
        <TextInput
          aria-label={say[source.filter]}
          placeholder={say[source.filter]}
          maxLength={200}
          value={filter}
          onText={type}
          onKeyDown={pickSoleMatch}
        />
      )}
      <select
        {...control}
        value={isTyping ? otherOption : value}
        onChange={(event) => pick(event.currentTarget.value)}
      >
        <option value="">
          {!list.value && !list.problem ? say.loading : optional ? say.none : say.choose}
        </option>
        {unlisted && <option value={unlisted}>{escaped(name || unlisted)}</option>}
        {optionsOf(shown)}
        {prompt && <option value={otherOption}>{say.other}</option>}
      </select>
      {isTyping && (
        <TextInput aria-label={prompt} placeholder={prompt} maxLength={200} value={value} onText={onChange} />
      )}
      {suggestions?.slice(0, maxMatches).map(([found, text]) => (
        <Button key={found} kind="link" onClick={() => pick(found)}>
          {escaped(text)}
        </Button>
      ))}
      {filter.trim() && filtered.length > maxMatches && (
        <p class="quiet">{say.moreMatches(filtered.length)}</p>
      )}
      {suggestions?.length === 0 && <p class="quiet">{say.noMatches}</p>}
      {failed && (
        <p class="quiet">
          {say.listFailed}{" "}
          <Button kind="link" onClick={failed.again}>
            {say.tryAgain}
          </Button>
        </p>
      )}
    </div>
  );
}
