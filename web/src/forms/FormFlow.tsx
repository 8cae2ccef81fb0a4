import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Form } from "../components/Form.tsx";
import { Section } from "../components/Layout.tsx";
import { Loading } from "../components/Loading.tsx";
import { Problem } from "../components/Problem.tsx";
import { DraftToSign } from "../draft/DraftToSign.tsx";
import type { DraftInput, NewRecord, ResultProps } from "../draft/new_record.ts";
import { useLoaded } from "../loaded.ts";
import { halfWidth } from "../numbers.ts";
import type { FormKind } from "./catalogue.ts";
import { FormFields } from "./FormFields.tsx";
import { customInput } from "./inputs.ts";
import { selectedObject } from "./lookup.ts";
import type { Errors, Values } from "./model.ts";
import { prefill } from "./prefill.ts";
import { readForm } from "./read_form.ts";
import { type FormOptions, formSpec } from "./spec.ts";
import { usePrincipal } from "./use_principal.tsx";
import { remainingErrors, textOf, typedReferences } from "./values.ts";
import { words } from "./words.ts";

export interface RecordFormProps extends FormOptions, ResultProps, Pick<DraftInput, "signers"> {
  readonly kind: FormKind;
  readonly initial?: Values | undefined;
  /** Lets the user add signers that a dry run does not name, and act as an agent. */
  readonly asksSigners?: boolean;
  readonly title?: ComponentChildren;
  /** Buttons beside Review. */
  readonly actions?: ComponentChildren;
  /** Returns the records to sign instead of the form's own. */
  readonly transform?: (record: NewRecord, values: Values) => readonly NewRecord[];
}

const signersPath = "?signers";
const signersInput = () =>
  customInput(signersPath, words().signers, {
    kind: "organisation",
    repeated: true,
    hint: words().signersHint,
  });

export default function FormFlow(props: RecordFormProps) {
  const { kind, initial, fixed, title, actions, transform } = props;
  const [edits, setEdits] = useState<Values>({});
  const [errors, setErrors] = useState<Errors>({});
  const [isBusy, setBusy] = useState(false);
  const [records, setRecords] = useState<readonly NewRecord[]>();
  const own = formSpec(kind, props);
  const { onBehalf, picker } = usePrincipal(props.by, props.asksSigners ? own.form.body.name : "");
  const spec = props.asksSigners ? { ...own, inputs: [...own.inputs, signersInput()] } : own;
  const given = { ...initial, ...edits, ...fixed };
  const id = selectedObject(spec, given);
  const stored = useLoaded(async () => ({ id, values: await prefill(spec, given) }), [id]);
  const isPrefilled = !spec.adapter.prefill || stored.value?.id === id;
  const values = { ...stored.value?.values, ...given };
  const added = [values[signersPath]]
    .flat()
    .map((oid) => halfWidth(textOf(oid)).toUpperCase())
    .filter(Boolean);
  if (records)
    return (
      <DraftToSign
        {...props}
        signers={[...(props.signers ?? []), ...added]}
        records={records}
        onBehalf={onBehalf}
        entered={transform ? undefined : [typedReferences(spec.inputs, values)]}
        onBack={() => setRecords(undefined)}
      />
    );

  const change = (next: Values) => {
    const changed = Object.entries(next).filter(([path, value]) => value !== values[path]);
    setEdits((before) => ({ ...before, ...Object.fromEntries(changed) }));
    setErrors(remainingErrors(errors, values, next));
  };
  const review = async () => {
    setBusy(true);
    const { record, errors: found } = await readForm(spec, values).finally(() => setBusy(false));
    setErrors(found);
    if (record) setRecords(transform?.(record, values) ?? [record]);
  };
  return (
    <div class="narrow">
      <Section title={title}>
        <Form
          submit={words().review}
          onSubmit={review}
          isBusy={isBusy || !isPrefilled}
          actions={
            <>
              {actions}
              {isBusy && <Loading />}
            </>
          }
        >
          {picker}
          <FormFields spec={spec} values={values} errors={errors} onChange={change} />
          {stored.problem && <Problem problem={stored.problem} again={stored.again} />}
        </Form>
      </Section>
    </div>
  );
}
