import { type ReceiptFacts, recordTypes } from "circula";
import { outcomes, recordLabel, votingCosigners } from "circula/internal";
import { Id } from "../components/Id.tsx";
import { Disclosure } from "../components/Layout.tsx";
import { language } from "../language.ts";
import { Fields } from "../ledger/Fields.tsx";
import { Named } from "../ledger/Named.tsx";
import { listed } from "../listed.ts";
import { moment } from "../time.ts";
import type { Beside } from "./beside.ts";
import { Finding } from "./Finding.tsx";
import { words } from "./words.ts";

interface Props {
  readonly facts: ReceiptFacts;
  readonly beside: Beside;
}

/** A record with its signers, outcome and effects. */
export function ReceiptContent({ facts, beside }: Props) {
  const say = words();
  const { record, body, outcome, checkpoint } = facts;
  const name = recordTypes.find(({ type }) => type === record.type)?.name;
  const what = name ? recordLabel(language(), name) : String(record.type);
  const who = <Signers keys={[record.author, ...record.signers]} beside={beside} />;
  const shown = facts.effects.filter(({ subject }) => subject !== undefined && !isBookkeeping(subject));
  const withheld = facts.effects.filter(({ subject }) => subject === undefined).length;
  const currency = currencyOf(body.fields, facts);
  return (
    <Finding
      title={say.titles.receipt}
      claim={outcome.number === 0 ? say.accepted(what) : say.refused(what, reasonOf(outcome.name))}
    >
      <p>{say.signers(who)}</p>
      <p class="quiet">
        {say.signedAt(moment(record.created_at_ms))} · {say.signedBy(votingCosigners(checkpoint).length)}
      </p>
      {body.type && body.fields && (
        <Fields type={body.type} fields={body.fields} names={beside.names} currency={currency} />
      )}
      {shown.length + withheld > 0 && (
        <Disclosure title={say.effects}>
          {shown.map(({ subject = "", effect }) => (
            <section key={subject}>
              <p>
                <Id value={subject} />
              </p>
              {effect?.content.type && effect.content.fields && (
                <Fields
                  type={effect.content.type}
                  fields={effect.content.fields}
                  names={beside.names}
                  currency={currency}
                />
              )}
            </section>
          ))}
          {withheld > 0 && <p class="quiet">{say.withheld(withheld)}</p>}
        </Disclosure>
      )}
    </Finding>
  );
}

function Signers({ keys, beside: { names } }: { keys: readonly Uint8Array[]; beside: Beside }) {
  const say = words();
  const owners = [...new Set(keys.map((key) => names.ownerOf(key)))];
  return <>{listed(owners.map((oid) => (oid ? <Named id={oid} names={names} /> : say.unknownSigner)))}</>;
}

function reasonOf(name: string): string {
  const row = Object.hasOwn(outcomes, name) ? outcomes[name as keyof typeof outcomes] : undefined;
  return row ? row[language()] : name;
}

/** What the ledger keeps for itself: spent ids, serial numbers, what keeps an organisation from leaving. */
function isBookkeeping(subject: string): boolean {
  return /^(replay|unique|serial|open_items)\//.test(subject);
}

/** A record moves money in one currency, which its body or an account names. */
function currencyOf(body: object | undefined, { effects }: ReceiptFacts): string | undefined {
  if (body && "currency" in body && typeof body.currency === "string") return body.currency;
  const account = effects.find(({ subject }) => subject && /^(income|account|bank)\//.test(subject));
  return account?.subject?.split("/").at(-1);
}
