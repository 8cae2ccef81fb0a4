// The identity of a portal's operator, normally an exchange. It is reported by the portal, and has no proof.

import type { ComponentChildren } from "preact";
import { to } from "../address.ts";
import { Banner } from "../components/Banner.tsx";
import { UserText } from "../components/UserText.tsx";
import { language } from "../language.ts";
import { useLoaded } from "../loaded.ts";
import { rememberChosenListing } from "./chosen_listing.ts";
import { type Portal, portals, usePortal } from "./client.ts";
import { words } from "./words.ts";

export const inLanguage = (text: Portal["name"]) => text[language()] || text.zh || text.en;

export function OperatorName({ portal }: { portal: Portal }) {
  return <UserText text={inLanguage(portal.name)} />;
}

/** Rows for <Facts>. */
export function contactRows({ contact: { phone, email, address } }: Portal) {
  const say = words();
  return [
    [say.phone, phone && <UserText text={phone} />],
    [say.email, email && <MailLink address={email} />],
    [say.address, address && <UserText text={address} />],
  ] as const;
}

export function MailLink({ address }: { address: string }) {
  return <UserText text={address} href={`mailto:${address.split("@").map(encodeURIComponent).join("@")}`} />;
}

interface ContactProps {
  readonly exchange?: string;
  readonly intro?: string;
  readonly children?: (operator: string) => ComponentChildren;
}

/** Follows advice to ask the exchange. Without `exchange`, it shows the operator of the reader's portal. */
export function ExchangeContact({ exchange, intro, children }: ContactProps) {
  const portal = usePortal(exchange);
  if (!portal || (exchange && portal.operator !== exchange)) return null;
  const { phone, email } = portal.contact;
  if (!phone && !email && !children) return null;
  return (
    <p class="row">
      {intro}
      <OperatorName portal={portal} />
      {phone && <UserText text={phone} />}
      {email && <MailLink address={email} />}
      {children?.(portal.operator)}
    </p>
  );
}

/** For visitors. */
export function Invitation() {
  const portal = useLoaded(portals, []).value?.find(({ admits }) => admits);
  if (!portal) return null;
  const say = words();
  const invitation = inLanguage(portal.invitation);
  return (
    <Banner
      tone="info"
      title={say.notMember}
      actions={
        <a class="button" href={to("join")} onClick={rememberChosenListing}>
          {say.apply}
        </a>
      }
    >
      {invitation && <UserText text={invitation} most={500} />}
    </Banner>
  );
}
