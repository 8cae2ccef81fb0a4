import type { ComponentChildren } from "preact";
import { Facts } from "../../components/Facts.tsx";
import { Section } from "../../components/Layout.tsx";
import { UserText } from "../../components/UserText.tsx";
import type { Portal } from "../../portal/client.ts";
import { contactRows, inLanguage, OperatorName } from "../../portal/Operator.tsx";

interface Props {
  readonly portal: Portal;
  /** Adds the invitation to join. */
  readonly invites?: boolean;
  readonly actions?: ComponentChildren;
}

export function Operator({ portal, invites, actions }: Props) {
  const invitation = invites && inLanguage(portal.invitation);
  return (
    <Section title={<OperatorName portal={portal} />} actions={actions}>
      {invitation && (
        <p>
          <UserText text={invitation} most={1000} />
        </p>
      )}
      <Facts rows={contactRows(portal)} />
    </Section>
  );
}
