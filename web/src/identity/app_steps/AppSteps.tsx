import type { ComponentChildren } from "preact";
import { Button } from "../../components/Button.tsx";
import { Disclosure } from "../../components/Layout.tsx";
import { canSignHere, nodeUrl, publicLink } from "../../connection.ts";
import { type Portal, usePortal } from "../../portal/client.ts";
import { words } from "./words.ts";

/** Leads from a served page to the signing app. `next` is the address at which to continue there. */
export function AppSteps({ next }: { next?: string | undefined }) {
  const say = words();
  const portal = usePortal();
  const steps = (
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
  return <SiteFirst portal={portal}>{steps}</SiteFirst>;
}

/** On a node's pages, offers the same page on the portal's site before the instructions for the app. */
export function SiteFirst({ portal, children }: { portal: Portal | undefined; children: ComponentChildren }) {
  if (canSignHere || !portal?.site) return children;
  return (
    <>
      <div class="actions">
        <Button kind="primary" href={`${portal.url}/${location.hash}`}>
          {words().toSite}
        </Button>
      </div>
      <Disclosure title={words().orApp}>{children}</Disclosure>
    </>
  );
}
