import type { JsonObject } from "circula";
import type { Subject } from "../../api_types.ts";
import { Banner } from "../../components/Banner.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Section } from "../../components/Layout.tsx";
import { UserText } from "../../components/UserText.tsx";
import type { RecordFormProps } from "../../forms/FormFlow.tsx";
import { RecordForm } from "../../forms/RecordForm.tsx";
import { formSpec } from "../../forms/spec.ts";
import { valuesFromView } from "../../forms/values.ts";
import { contentOf, type EntryFields } from "../../ledger/sharing/entry.tsx";
import { revisionRows } from "../../sharing/rows.tsx";
import { words } from "../../sharing/words.ts";

interface Props {
  readonly entry: Subject<EntryFields>;
  readonly operation: "request" | "change" | "retire" | "publish" | "return";
  readonly by: string;
}

function formFor({
  entry: { id, fields },
  operation,
  by,
}: Props): Pick<RecordFormProps, "kind" | "fixed" | "initial"> {
  const fixed = { [`${operation}.catalogue`]: id };
  if (operation === "request") {
    const { modes = [] } = contentOf(fields);
    const initial = { "request.terms.modes": modes };
    return { kind: "share request", initial, fixed: { ...fixed, ...(modes.length === 1 && initial) } };
  }
  const kind = `catalogue ${operation}` as const;
  if (operation === "retire") return { kind, fixed };
  if (operation !== "change")
    return { kind, fixed: { ...fixed, [`${operation}.revision`]: String(fields.revision) } };
  const change = fields.proposed?.code ? fields.proposed : contentOf(fields);
  const initial = valuesFromView(formSpec(kind, { by }).inputs, { change } as JsonObject, "");
  return { kind, initial, fixed: { "change.code": change.code } };
}

export default function EntryForm(props: Props) {
  const { entry, operation, by } = props;
  const say = words();
  const conditions = operation === "request" && entry.fields.content?.conditions;
  return (
    <>
      {conditions && (
        <Banner tone="info" title={say.content.conditions}>
          <UserText text={conditions} most={conditions.length} />
        </Banner>
      )}
      {(operation === "publish" || operation === "return") && (
        <Section title={say.proposed}>
          <Facts rows={revisionRows(entry.fields)} />
        </Section>
      )}
      <RecordForm {...formFor(props)} by={by} title={say.actions[operation]} />
    </>
  );
}
