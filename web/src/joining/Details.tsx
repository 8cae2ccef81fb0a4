// The parts of an application that its applicant and its reviewer both see.

import { Badge } from "../components/Badge.tsx";
import { Facts } from "../components/Facts.tsx";
import { Figure, Figures } from "../components/Figure.tsx";
import { Id } from "../components/Id.tsx";
import { Section } from "../components/Layout.tsx";
import { UserText } from "../components/UserText.tsx";
import { DocumentLink } from "../documents/DocumentLink.tsx";
import { usageName } from "../identity/words.ts";
import { capitalised } from "../language.ts";
import { Organisation } from "../ledger/NameLinks.tsx";
import { industryName, regionName } from "../ledger/places.ts";
import { roleNames } from "../members/words.ts";
import type { Portal } from "../portal/client.ts";
import { moment } from "../time.ts";
import { type Application, confirmationCode } from "./application.ts";
import { words } from "./words.ts";

const tones = { pending: "pending", approved: "valid", refused: "down" } as const;

export function ApplicationStatus({ status }: Pick<Application, "status">) {
  return <Badge tone={tones[status]}>{words().statuses[status]}</Badge>;
}

export function Code({ of, children }: { of: Pick<Application, "kind" | "keys">; children: string }) {
  return (
    <Figures>
      <Figure label={words().code} value={confirmationCode(of)}>
        {children}
      </Figure>
    </Figures>
  );
}

interface Props {
  readonly application: Application;
  readonly portal: Portal;
  /** The applicant's key. */
  readonly seed?: Uint8Array;
}

export function Details({ application, ...access }: Props) {
  const say = words();
  const { id, kind, oid, profile, licence, contact, keys, created_ms } = application;
  const shown = (text: string | undefined) => text && <UserText text={text} />;
  return (
    <Section title={say.details}>
      <Facts
        rows={[
          [say.name, kind === "join" ? shown(profile?.name) : <Organisation oid={oid} />],
          [say.oid, shown(oid)],
          [say.region, shown(regionName(profile?.region ?? ""))],
          [say.industry, shown(capitalised(industryName(profile?.industry ?? "")))],
          [say.roles, shown(roleNames(profile?.kinds ?? []))],
          [
            say.licence,
            licence && (
              <DocumentLink document={licence} of={`thread/${id}`} startsOpen={!access.seed} {...access} />
            ),
          ],
          [say.contact, shown(contact.name)],
          [say.email, shown(contact.email)],
          [say.phone, shown(contact.phone)],
          [
            say.key,
            (kind === "key" ? keys : [keys[0]]).map(({ usage, public_key }) => (
              <div>
                {usageName(usage)} <Id value={public_key} />
              </div>
            )),
          ],
          [say.sent, moment(created_ms)],
        ]}
      />
    </Section>
  );
}
