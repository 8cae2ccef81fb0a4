// A visitor's enquiry: "#/messages/visitor/ABOUT" sends one, and "#/messages/visitor/ID/OPERATOR" shows it to its recipient.
import { useState } from "preact/hooks";
import { type PageProps, to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Field, TextInput } from "../../components/Field.tsx";
import { Form } from "../../components/Form.tsx";
import { Section } from "../../components/Layout.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Problem, SignInRequired } from "../../components/Problem.tsx";
import { UserText } from "../../components/UserText.tsx";
import { needsNewCode, type Visitor } from "../../identity/site/account.ts";
import { ConfirmMail } from "../../identity/site/ConfirmMail.tsx";
import { useAttempt } from "../../identity/use_attempt.ts";
import { TitleName } from "../../ledger/NameLinks.tsx";
import { useLoaded } from "../../loaded.ts";
import { askPortal, noPortal, type PortalRequest, portalFor, sitePortal } from "../../portal/client.ts";
import { MailLink } from "../../portal/Operator.tsx";
import { moment } from "../../time.ts";
import { words } from "./visitor_words.ts";

type Enquiry = Readonly<Record<"product" | "mail" | "name" | "text" | "created_ms", string>>;

export default function VisitorPage({ path: [, id = "", operator], who }: PageProps) {
  if (!operator) return <Sending listing={id.startsWith("ls-") ? id : undefined} />;
  return who ? <Received key={id} id={id} operator={operator} /> : <SignInRequired />;
}

function Sending({ listing }: { listing: string | undefined }) {
  const say = words();
  const [visitor, setVisitor] = useState<Visitor>();
  const [expired, setExpired] = useState<string>();
  const [name, setName] = useState("");
  const [text, setText] = useState("");
  const [step, setStep] = useState<"new" | "incomplete" | "sent">("new");
  const { attempt, isBusy, problem } = useAttempt();
  const missing = (typed: string) => (step === "incomplete" && !typed.trim() ? say.required : undefined);
  const send = async ({ device, mail }: Visitor) => {
    if (!name.trim() || !text.trim()) return setStep("incomplete");
    const json = { device, listing, name, text: text.toWellFormed() };
    try {
      await askPortal(await sitePortal(), "/v1/enquiries", { json });
      setStep("sent");
    } catch (fault) {
      if (!needsNewCode(fault)) throw fault;
      setExpired(mail);
      setVisitor(undefined);
    }
  };
  const back = <Button href={listing ? to("listing", listing) : to("catalogue")}>{say.back}</Button>;
  const form = visitor ? (
    <Form submit={say.send} isBusy={isBusy} onSubmit={() => attempt(() => send(visitor))}>
      <Field label={say.visitorName} error={missing(name)}>
        <TextInput maxLength={60} value={name} onText={setName} />
      </Field>
      <Field label={say.message} hint={say.readers} error={missing(text)}>
        <textarea
          rows={5}
          maxLength={1000}
          value={text}
          onInput={(event) => setText(event.currentTarget.value)}
        />
      </Field>
      {problem && <Problem problem={problem} />}
    </Form>
  ) : (
    <ConfirmMail expired={expired} onConfirmed={setVisitor} />
  );
  return (
    <>
      <PageHeader title={listing ? say.toSeller : say.toExchange} actions={back}>
        {say.withoutJoining}
      </PageHeader>
      {step === "sent" ? (
        <Banner tone="valid">{say.sentTo(<UserText text={visitor?.mail ?? ""} />)}</Banner>
      ) : (
        <Section>{form}</Section>
      )}
    </>
  );
}

function Received({ id, operator }: Record<"id" | "operator", string>) {
  const say = words();
  const ask = async (options: PortalRequest) => {
    const portal = await portalFor(operator);
    if (!portal) throw noPortal();
    return askPortal<Enquiry>(portal, `/v1/enquiries/${encodeURIComponent(id)}`, options);
  };
  const enquiry = useLoaded((signal) => ask({ signal }), []);
  const { attempt, problem } = useAttempt();
  const close = async () => {
    await ask({ method: "DELETE" });
    location.replace(to("tasks"));
  };
  const page = ({ product, mail, name, text, created_ms }: Enquiry) => (
    <>
      <PageHeader
        title={say.fromVisitor}
        actions={
          <Button kind="primary" onClick={() => attempt(close)}>
            {say.answered}
          </Button>
        }
      >
        {say.answerByMail}
      </PageHeader>
      {problem && <Problem problem={problem} />}
      <Section>
        <Facts
          rows={[
            [say.product, product && <TitleName id={product} />],
            [say.visitorName, <UserText text={name} />],
            [say.email, <MailLink address={mail} />],
            [say.sentAt, moment(created_ms)],
            [
              say.received,
              text.split("\n").map((line) => (
                <div>
                  <UserText text={line} most={4000} />
                </div>
              )),
            ],
          ]}
        />
      </Section>
    </>
  );
  return <Answer of={enquiry}>{page}</Answer>;
}
