import { objectId } from "circula";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Form } from "../../../components/Form.tsx";
import { Columns, Section } from "../../../components/Layout.tsx";
import { Loading } from "../../../components/Loading.tsx";
import { DraftToSign } from "../../../draft/DraftToSign.tsx";
import type { DraftInput } from "../../../draft/new_record.ts";
import { FormFields } from "../../../forms/FormFields.tsx";
import { customInput } from "../../../forms/inputs.ts";
import type { Input, InputSet, Values } from "../../../forms/model.ts";
import type { readForm } from "../../../forms/read_form.ts";
import { remainingErrors, typedReferences } from "../../../forms/values.ts";
import { words as formWords } from "../../../forms/words.ts";
import type { Stage } from "../progress.ts";
import { words as flowWords } from "../words.ts";
import { words } from "./words.ts";

export type Reading = Awaited<ReturnType<typeof readForm>>;

/** Puts these inputs first, in this order. An unknown path adds an input that stays out of the record. */
export function withQuestions<Spec extends InputSet>(
  spec: Spec,
  questions: Readonly<Record<string, Partial<Input>>>,
): Spec {
  const first = Object.entries(questions).map(([path, changes]) => {
    const input = spec.inputs.find((known) => known.path === path) ?? customInput(path, "", changes);
    return { ...input, prominent: true, ...changes } as Input;
  });
  return { ...spec, inputs: [...first, ...spec.inputs.filter(({ path }) => !(path in questions))] };
}

interface Props {
  readonly stage: Stage;
  readonly spec: InputSet;
  readonly initial?: Values;
  readonly read: (values: Values) => Promise<Reading>;
  readonly signers?: DraftInput["signers"];
  /** Receives the id of the object that the record creates, now or once all have signed. */
  readonly onSigned: (created: Uint8Array) => void;
  /** Follows the inputs, and updates with them. */
  readonly feedback?: (values: Values) => ComponentChildren;
  readonly aside?: (values: Values) => ComponentChildren;
  readonly actions?: ComponentChildren;
}

/** A form beside its guidance, followed by the review. */
export function GuidedForm({
  stage,
  spec,
  initial = {},
  read,
  signers,
  onSigned,
  feedback,
  aside,
  actions,
}: Props) {
  const [values, setValues] = useState(initial);
  const [{ record, errors }, setReading] = useState<Reading>({ errors: {} });
  const [isBusy, setBusy] = useState(false);
  if (record) {
    return (
      <>
        {stage === "data" && feedback?.(values)}
        <DraftToSign
          entered={[typedReferences(spec.inputs, values)]}
          by={spec.by}
          records={[record]}
          signers={signers}
          onBack={() => setReading({ errors: {} })}
          onAccepted={([created]) => created && onSigned(created)}
          onRequested={([request]) => request && onSigned(objectId("approval", request))}
        />
      </>
    );
  }
  const change = (next: Values) => {
    setValues(next);
    setReading({ errors: remainingErrors(errors, values, next) });
  };
  const review = async () => {
    setBusy(true);
    setReading(await read(values).finally(() => setBusy(false)));
  };
  const side = (
    <>
      <Section title={words().afterSigning}>
        <p>{words().next[stage]}</p>
      </Section>
      {aside?.(values)}
    </>
  );
  return (
    <Columns side={side}>
      <Section title={stage === "data" ? words().application : flowWords().stages[stage]}>
        <Form
          submit={formWords().review}
          onSubmit={review}
          isBusy={isBusy}
          actions={[actions, isBusy && <Loading />]}
        >
          <FormFields spec={spec} values={values} errors={errors} onChange={change} />
          {feedback?.(values)}
        </Form>
      </Section>
    </Columns>
  );
}
