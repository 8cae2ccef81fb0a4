import { to } from "../../address.ts";
import { money } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Section } from "../../components/Layout.tsx";
import { UserText } from "../../components/UserText.tsx";
import { DocumentLink } from "../../documents/DocumentLink.tsx";
import { Documents } from "../../documents/Documents.tsx";
import { loadFunds, parts } from "../../funds/load.ts";
import { words as balanceWords } from "../../funds/words.ts";
import { useLoaded } from "../../loaded.ts";
import { words } from "../../members/words.ts";
import { askPortal, portalFor } from "../../portal/client.ts";
import type { Application } from "../../portal/types.ts";

/** The application with which the member joined. */
async function loadApplication(oid: string, exchange: string, signal: AbortSignal) {
  const portal = await portalFor(exchange);
  const path = `/v1/applications?member=${oid}`;
  const answer = portal && (await askPortal<{ applications: Application[] }>(portal, path, { signal }));
  return { portal, application: answer?.applications.find(({ kind }) => kind === "join") };
}

/** What only a member's exchange sees of it. */
export default function MemberFile({ oid, exchange }: { oid: string; exchange: string }) {
  const say = words();
  const joined = useLoaded((signal) => loadApplication(oid, exchange, signal), [oid]);
  const funds = useLoaded((signal) => loadFunds(oid, signal), [oid]);
  const text = (value: string | undefined) => value && <UserText text={value} />;
  return (
    <div class="columns halves">
      <Section title={say.contactAndLicence}>
        <Answer of={joined} isPart>
          {({ portal, application }) => {
            if (!application)
              return [
                <p class="quiet">{say.noApplication}</p>,
                <Documents of={[`org/${oid}`]} isPart hasCheck />,
              ];
            const { id, contact, licence } = application;
            return (
              <Facts
                rows={[
                  [say.contactPerson, text(contact.name)],
                  [say.email, text(contact.email)],
                  [say.phone, text(contact.phone)],
                  [
                    say.businessLicence,
                    licence && <DocumentLink document={licence} of={`thread/${id}`} portal={portal} />,
                  ],
                ]}
              />
            );
          }}
        </Answer>
      </Section>
      <Section title={say.balance}>
        <Answer of={funds} isPart>
          {(loaded) => {
            const here = loaded.funds.filter((row) => row.exchange === exchange);
            if (here.length === 0) return <p class="quiet">{balanceWords().empty}</p>;
            return here.map((row) => (
              <Facts
                key={row.currency}
                rows={parts.map((part) => {
                  const amount = money(row[part], row.currency);
                  const statement = (
                    <a href={to("account", "avail", oid, exchange, row.currency)}>{amount}</a>
                  );
                  return [
                    balanceWords().parts[part],
                    part === "avail" ? statement : row[part] !== 0n && amount,
                  ];
                })}
              />
            ));
          }}
        </Answer>
      </Section>
    </div>
  );
}
