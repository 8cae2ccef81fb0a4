import { to } from "../address.ts";
import { isSigningApp } from "../connection.ts";
import { words as staffWords } from "./staff_words.ts";
import { words } from "./words.ts";

/** For members who have no key to sign in with. */
export function KeyRequests() {
  const { titles } = words();
  return (
    <p class="row">
      <a href={to("join", { for: "lost" })}>{titles.lost}</a>
      <a href={to("join", { for: "key" })}>{titles.key}</a>
      {isSigningApp && <a href={to("join", { for: "staff" })}>{staffWords().title}</a>}
    </p>
  );
}
