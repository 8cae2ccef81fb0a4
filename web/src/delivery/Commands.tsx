import { Facts } from "../components/Facts.tsx";
import { Disclosure } from "../components/Layout.tsx";
import { AppSteps } from "../identity/app_steps/AppSteps.tsx";
import { accessRows, type PanelProps } from "./rows.tsx";
import { words } from "./words.ts";

/** For a node's pages, which never receive a key and can connect only to their node. */
export function Commands({ of: entitlement, proven }: PanelProps) {
  const { id, files } = entitlement;
  const say = words();
  const command = (name: string, option = "") => (
    <code>{`circula ${name} ${id}${option}${proven ? "" : " --connector URL"}`}</code>
  );
  return (
    <>
      {!proven && <p>{say.noConnector}</p>}
      <Facts rows={[[say.connector, proven && <code>{proven}</code>], ...accessRows(entitlement)]} />
      <p>{say.needsApp}</p>
      <AppSteps next={location.hash} isSecondary />
      <Disclosure title={say.orCommand}>
        <Facts
          rows={[
            [say.commands.download, files.allowed && command("download")],
            [say.commands.link, files.allowed && command("token", " --link")],
            [say.commands.key, command("token")],
          ]}
        />
      </Disclosure>
    </>
  );
}
