import { Search } from "lucide-preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { to } from "../address.ts";
import { Button } from "./Button.tsx";
import { words } from "./words.ts";

interface Props {
  readonly hint?: string;
  readonly button?: string;
  readonly isLarge?: boolean;
  /** Where it leads. */
  readonly page?: string;
  readonly initial?: string;
  /** Replaces the navigation to `page`, and also receives an empty text. */
  readonly onSearch?: (text: string) => void;
}

const mostCharacters = 200;
const maxLinkLength = 2000;

/** Takes whatever somebody has in hand, and leaves it to the page "find" to tell what it is. */
export function SearchField({
  hint = words().searchHint,
  button = words().search,
  isLarge,
  page = "find",
  initial,
  onSearch,
}: Props) {
  const form = useRef<HTMLFormElement>(null);
  useLayoutEffect(() => form.current?.reset(), [initial]);
  const search = (event: SubmitEvent) => {
    event.preventDefault();
    const typed = new FormData(event.currentTarget as HTMLFormElement).get("what");
    const what = typeof typed === "string" ? typed.trim() : "";
    // A pasted link to a node's page opens here. This is how the signing app follows such links.
    const linked = /^https?:\/\/[^\s/]+\/?(#\/\S*)$/.exec(what)?.[1];
    if (linked) form.current?.reset();
    if (onSearch && !linked) onSearch(what);
    else if (what) location.hash = linked ?? to(page, what.slice(0, mostCharacters));
  };
  return (
    <search aria-label={hint}>
      <form ref={form} class={isLarge ? "search search-large" : "search"} onSubmit={search}>
        <input
          name="what"
          defaultValue={initial}
          type="search"
          aria-label={hint}
          placeholder={hint}
          maxLength={maxLinkLength}
        />
        <Button submit icon={Search} label={button} kind={isLarge ? "primary" : undefined}>
          {isLarge && button}
        </Button>
      </form>
    </search>
  );
}
