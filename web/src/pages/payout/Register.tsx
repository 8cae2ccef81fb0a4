import { toHex } from "circula";
import { Download } from "lucide-preact";
import { useState } from "preact/hooks";
import { to } from "../../address.ts";
import { currencyName } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { Field, TextInput } from "../../components/Field.tsx";
import { Form, Option } from "../../components/Form.tsx";
import { Section } from "../../components/Layout.tsx";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Problem } from "../../components/Problem.tsx";
import { portalsOf } from "../../documents/portals.ts";
import { upload } from "../../documents/transfer.ts";
import { hasPortal } from "../../documents/with_portal.tsx";
import { downloadText } from "../../download.ts";
import { DraftToSign } from "../../draft/DraftToSign.tsx";
import type { AccountAt } from "../../funds/address.ts";
import { type DetailFields, detailsDigest, detailsText, normalised } from "../../funds/bank_details.ts";
import { words as fundsWords } from "../../funds/words.ts";
import { useAttempt } from "../../identity/use_attempt.ts";
import { byteLength } from "../../joining/application.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { useLoaded } from "../../loaded.ts";
import { loadVenues } from "./load.ts";
import { words } from "./words.ts";

const maxBankBytes = 60;

/** "#/bank-account[/EXCHANGE/CURRENCY]". After joining, `next` is the page at which the member continues. */
export default membersOnly(({ who, path: [exchange, currency = "CNY"], query }) => {
  const say = words();
  const next = /^#\/.*/.exec(query.get("next") ?? "")?.[0];
  const loaded = useLoaded(
    (signal) => Promise.all([exchange ? [{ exchange, currency }] : loadVenues(who.oid, signal), hasPortal()]),
    [],
  );
  return (
    <>
      <PageHeader context={<a href={to("payouts")}>{say.payouts}</a>} title={say.register}>
        {say.registerWhy}
      </PageHeader>
      <Answer of={loaded} isPart>
        {([venues, usesPortal]) => (
          <RegisterForm payee={who.oid} name={who.name ?? ""} {...{ venues, usesPortal, next }} />
        )}
      </Answer>
    </>
  );
});

interface Props {
  readonly payee: string;
  readonly name: string;
  readonly venues: readonly AccountAt[];
  readonly usesPortal: boolean;
  readonly next: string | undefined;
}

function RegisterForm({ payee, name, venues, usesPortal, next }: Props) {
  const say = words();
  const { holder, accountBank: bank, number } = fundsWords();
  const labels = { holder, bank, number };
  const [venue, setVenue] = useState(venues[0]);
  const [typed, setTyped] = useState<DetailFields>({ holder: name, bank: "", number: "" });
  const [isSubmitted, setSubmitted] = useState(false);
  const [salt] = useState(() => toHex(crypto.getRandomValues(new Uint8Array(32))));
  const [route, setRoute] = useState<"portal" | "files">();
  const [saved, setSaved] = useState<readonly string[]>([]);
  const { attempt, isBusy, problem } = useAttempt();
  if (!venue) return <EmptyState title={say.noVenue} />;

  const fields = {
    ...typed,
    bank: typed.bank.trim().normalize(),
    number: normalised(typed.number).replaceAll("-", ""),
  };
  const nameError = (text: string) =>
    detailsDigest({ text, salt }) && !normalised(text).includes("|") ? undefined : say.badName;
  const errors = {
    holder: nameError(fields.holder),
    bank: byteLength(fields.bank) > maxBankBytes ? say.longBank : nameError(fields.bank),
    number: /^[0-9A-Z]{2,30}\d{4}$/.test(fields.number) ? undefined : say.enterAccount,
  };
  const text = detailsText(fields);
  const last_four = fields.number.slice(-4);
  const fileName = `bank-account-${last_four}.txt`;

  if (route) {
    const files = route === "files" ? [[fileName, text] as const, [`${fileName}.salt`, salt] as const] : [];
    const save = (file: string, content: string) => {
      downloadText(file, "application/octet-stream", `${content}\n`);
      setSaved([...saved, content]);
    };
    const account = { suite: 1, salted: true, digest: detailsDigest({ text, salt }) ?? "" };
    const register = { payee, ...venue, account, bank_name: fields.bank, last_four };
    return (
      <>
        {files.length > 0 && (
          <Banner tone="warning" title={say.sendFiles}>
            <div class="actions">
              {files.map(([file, content]) => (
                <Button icon={Download} onClick={() => save(file, content)}>
                  {file}
                </Button>
              ))}
            </div>
          </Banner>
        )}
        <DraftToSign
          by={payee}
          records={[{ body: "PayoutRequest", fields: { register } }]}
          entered={[[[holder, fields.holder] as const, [number, fields.number] as const]]}
          beforeSigning={async () => {
            if (files.some(([, content]) => !saved.includes(content))) throw new Error(say.saveFirst);
          }}
          onBack={() => setRoute(undefined)}
          onward={
            <Button kind="primary" href={next ?? to("payouts")}>
              {next ? say.continue : say.viewPayouts}
            </Button>
          }
        />
      </>
    );
  }

  const review = async (by: "portal" | "files") => {
    setSubmitted(true);
    if (Object.values(errors).some(Boolean)) return;
    if (by === "portal") {
      const [portal] = await portalsOf("", venue.exchange);
      await upload(portal, { file: new File([text], fileName), audience: "parties", salt });
    }
    setRoute(by);
  };
  return (
    <div class="narrow">
      <Section>
        <Form
          submit={say.review}
          isBusy={isBusy}
          onSubmit={() => attempt(() => review(usesPortal ? "portal" : "files"))}
          actions={[
            problem && <Button onClick={() => review("files")}>{say.useFiles}</Button>,
            next && <Button href={next}>{say.later}</Button>,
          ]}
        >
          {venues.length > 1 && (
            <fieldset aria-label={say.exchange}>
              {venues.map((one) => (
                <Option group="venue" checked={one === venue} onChange={() => setVenue(one)}>
                  <Organisation oid={one.exchange} /> · {currencyName(one.currency)}
                </Option>
              ))}
            </fieldset>
          )}
          {(["holder", "bank", "number"] as const).map((field) => (
            <Field label={labels[field]} error={isSubmitted ? errors[field] : undefined}>
              <TextInput
                autocomplete="off"
                maxLength={200}
                disabled={isBusy}
                value={typed[field]}
                onText={(value) => setTyped({ ...typed, [field]: value })}
              />
            </Field>
          ))}
          <p class="quiet">{usesPortal ? say.throughPortal : say.withoutPortal}</p>
          {problem && <Problem problem={problem} />}
        </Form>
      </Section>
    </div>
  );
}
