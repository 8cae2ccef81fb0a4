import { nodeUrl, publicLink } from "../../connection.ts";
import { usePortal } from "../../portal/client.ts";
import { words } from "./words.ts";

/** Leads from a served page to the signing app. `next` is the address at which to continue there. */
export function AppSteps({ next }: { next?: string | undefined }) {
  const say = words();
  const portal = usePortal();
  return (
    <ol>
      <li>{portal ? <a href={`${portal.url}/circula.html`}>{say.download}</a> : say.obtain}</li>
      <li>{say.open}</li>
      <li>
        {say.enter} <code>{portal?.url ?? nodeUrl()}</code>
      </li>
      <li>{portal ? say.connect : say.chooseKey}</li>
      {next && (
        <li>
          {say.paste} <code>{publicLink(next)}</code>
        </li>
      )}
    </ol>
  );
}
