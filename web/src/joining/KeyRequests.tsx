import { to } from "../address.ts";
import { words } from "./words.ts";

/** For members who have no key to sign in with. */
export function KeyRequests() {
  const { titles } = words();
  return (
    <p class="row">
      <a href={to("join", { for: "lost" })}>{titles.lost}</a>
      <a href={to("join", { for: "key" })}>{titles.key}</a>
    </p>
  );
}
