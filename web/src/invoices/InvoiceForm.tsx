import { useState } from "preact/hooks";
import { Answer } from "../components/Answer.tsx";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { Field, TextInput } from "../components/Field.tsx";
import { Select } from "../components/FilterBar.tsx";
import { Form } from "../components/Form.tsx";
import { Section } from "../components/Layout.tsx";
import { Problem } from "../components/Problem.tsx";
import { isSite } from "../connection.ts";
import { hasPortal } from "../documents/with_portal.tsx";
import { bytesOf } from "../draft/context.ts";
import { unlockedKeys } from "../identity/keys.ts";
import { PasswordForm } from "../identity/site/PasswordForm.tsx";
import { useAttempt } from "../identity/use_attempt.ts";
import { useLoaded } from "../loaded.ts";
import { askPortal, noPortal, type Portal, portalFor } from "../portal/client.ts";
import type { InvoiceDetails } from "../portal/types.ts";
import { words } from "./words.ts";

const path = "/v1/invoice-details";
const required = ["name", "taxpayer_number"] as const;
const optional = ["address", "phone", "bank", "account"] as const;

async function loadOwn(signal: AbortSignal) {
  const portal = await portalFor();
  if (!portal && (await hasPortal())) throw noPortal();
  return { own: portal && { portal, saved: await askPortal<InvoiceDetails>(portal, path, { signal }) } };
}

export default function InvoiceForm() {
  return (
    <Answer of={useLoaded(loadOwn, [])} isPart>
      {({ own }) => (own ? <Editor {...own} /> : <Banner tone="info">{words().noPortal}</Banner>)}
    </Answer>
  );
}

function Editor({ portal, saved }: { portal: Portal; saved: InvoiceDetails }) {
  const say = words();
  const [details, setDetails] = useState(saved);
  const [submitted, setSubmitted] = useState<InvoiceDetails>();
  const [stored, setStored] = useState<InvoiceDetails>();
  const { attempt, isBusy, problem } = useAttempt();
  const [isConfirming, setConfirming] = useState(false);
  const errorAt = (name: keyof typeof say.fields) => {
    const text = details[name]?.trim();
    if (!text) return say.required;
    return name === "taxpayer_number" && !/^[0-9A-Z]{15,20}$/.test(text) ? say.badNumber : undefined;
  };
  const save = async (seed?: Uint8Array) => {
    setSubmitted(details);
    if (required.some(errorAt)) return;
    // A stolen phone must not be able to redirect the invoices.
    setConfirming(isSite && !seed);
    if (isSite && !seed) return;
    const json = Object.fromEntries(Object.entries(details).map(([name, text]) => [name, text.trim()]));
    await askPortal(portal, path, { json, seed });
    setStored(details);
  };
  const field = (name: keyof typeof say.fields, isOptional: boolean) => (
    <Field
      key={name}
      label={say.fields[name]}
      optional={isOptional}
      error={submitted && !isOptional ? errorAt(name) : undefined}
    >
      <TextInput
        maxLength={name === "taxpayer_number" ? 20 : 100}
        value={details[name] ?? ""}
        onText={(text) => setDetails({ ...details, [name]: text })}
      />
    </Field>
  );
  if (isConfirming)
    return (
      <PasswordForm
        submit={say.save}
        actions={<Button onClick={() => setConfirming(false)}>{say.back}</Button>}
        unlocks
        onOpened={() => attempt(() => save(unlockedKeys()[0]?.seedFor(bytesOf(portal.chain_id))))}
      />
    );
  return (
    <Section>
      <p>{say.about}</p>
      <Form submit={say.save} isBusy={isBusy} onSubmit={() => attempt(save)}>
        {required.map((name) => field(name, false))}
        <Select
          label={say.kind}
          value={details.kind}
          options={(["ordinary", "special"] as const).map((kind) => [kind, say.kinds[kind]])}
          onChange={(kind) => setDetails({ ...details, kind })}
        />
        {optional.map((name) => field(name, true))}
        {problem && <Problem problem={problem} />}
        {stored === details && <Banner tone="valid" title={say.saved} />}
      </Form>
    </Section>
  );
}
