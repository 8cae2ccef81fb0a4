import type { ComponentChildren } from "preact";
import { Button } from "../../components/Button.tsx";
import { Disclosure } from "../../components/Layout.tsx";
import { canSignHere, nodeUrl, publicLink } from "../../connection.ts";
import { type Portal, usePortal } from "../../portal/client.ts";
import { words } from "./words.ts";

/** `isSecondary`: the page has another primary action. */
type Emphasis = { readonly isSecondary?: boolean };

/** Leads from a served page to the signing app. `next` is the address at which to continue there. */
export function AppSteps({ next, ...emphasis }: Emphasis & { next?: string | undefined }) {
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
  return (
    <SiteFirst portal={portal} {...emphasis}>
      {steps}
    </SiteFirst>
  );
}

/** On a node's pages, offers the same page on the portal's site before the instructions for the app. */
export function SiteFirst({
  portal,
  isSecondary,
  children,
}: Emphasis & { portal: Portal | undefined; children: ComponentChildren }) {
  if (canSignHere || !portal?.site) return children;
  return (
    <>
      <div class="actions">
        <Button kind={isSecondary ? undefined : "primary"} href={`${portal.url}/${location.hash}`}>
          {words().toSite}
        </Button>
      </div>
      <Disclosure title={words().orApp}>{children}</Disclosure>
    </>
  );
}
