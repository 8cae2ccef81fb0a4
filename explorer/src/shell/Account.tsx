import { to } from "../address.ts";
import { ask } from "../api.ts";
import type { Who } from "../api_types.ts";
import { Button } from "../components/Button.tsx";
import { UserText } from "../components/UserText.tsx";
import { forgetSession } from "../session.ts";
import { words } from "./words.ts";

export function Account({ who }: { who: Who }) {
  const signOut = async () => {
    // If the node is unreachable, the session expires there within an hour.
    await ask("/v1/session", { method: "DELETE" }).catch(() => undefined);
    forgetSession();
    location.hash = "#/";
    location.reload();
  };
  return (
    <div class="account row">
      <a class="who" href={to("organisation", who.oid)}>
        <UserText text={who.name} />
      </a>
      <Button onClick={signOut}>{words().signOut}</Button>
    </div>
  );
}
