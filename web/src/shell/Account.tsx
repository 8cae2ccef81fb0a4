import { MessagesSquare, Settings } from "lucide-preact";
import { to } from "../address.ts";
import type { Who } from "../api_types.ts";
import { Badge } from "../components/Badge.tsx";
import { Button } from "../components/Button.tsx";
import { UserText } from "../components/UserText.tsx";
import { isSigningApp } from "../connection.ts";
import { useHasPortal } from "../documents/with_portal.tsx";
import { useUnlockedKeys } from "../identity/keys.ts";
import { signOut } from "../identity/sign_out.ts";
import { useThreadLists } from "../messages/unread.ts";
import { words } from "./words.ts";

export function Account({ who }: { who: Who }) {
  const isLocked = useUnlockedKeys().length === 0 && isSigningApp;
  return (
    <div class="account row">
      <a class="who" href={to("organisation", who.oid)}>
        <UserText text={who.name} />
      </a>
      {isLocked && <a href={to("settings")}>{words().locked}</a>}
      {useHasPortal() && <Messages oid={who.oid} />}
      <Button href={to("settings")} icon={Settings} label={words().settings} />
      <Button onClick={() => signOut()}>{words().signOut}</Button>
    </div>
  );
}

function Messages({ oid }: { oid: string }) {
  const unread = useThreadLists(oid).value?.reduce((sum, list) => sum + list.unread, 0);
  return (
    <Button href={to("messages")} icon={MessagesSquare}>
      {words().messages} {unread ? <Badge>{unread}</Badge> : null}
    </Button>
  );
}
