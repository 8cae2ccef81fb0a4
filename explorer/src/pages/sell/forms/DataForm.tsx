import { objectText } from "circula";
import { Section } from "../../../components/Layout.tsx";
import { readForm } from "../../../forms/read_form.ts";
import { formSpec } from "../../../forms/spec.ts";
import { DuplicateWarning } from "./DuplicateWarning.tsx";
import { GuidedForm, withQuestions } from "./GuidedForm.tsx";
import type { StageProps } from "./props.ts";
import { words } from "./words.ts";

/** Earlier rules refuse personal data. */
export const personalInformation = (rules: number) =>
  rules >= 3 ? { hint: words().basisHint } : { choices: ["none", "anonymised"], hint: words().personalHint };

export function DataForm({ seller, onSigned }: StageProps) {
  const say = words();
  const hasBasis = seller.rules >= 2;
  const spec = withQuestions(formSpec(hasBasis ? "title apply" : "asset", { by: seller.oid }), {
    "description.title": { caption: say.dataName },
    "description.summary": { caption: say.description },
    "description.content": { caption: say.dataFile },
    api_address: {},
    ...(hasBasis && {
      basis: { caption: say.origin, required: true, source: { list: () => Object.entries(say.origins) } },
      replaces_nothing: { when: ({ basis }) => basis === "published" },
      partners: { when: ({ basis }) => basis === "fused" },
    }),
    "description.personal_information": personalInformation(seller.rules),
    salt: {},
    "description.grade": { hint: say.dataGradeHint },
  });
  return (
    <GuidedForm
      stage="data"
      spec={spec}
      feedback={({ "description.content": file }) =>
        file instanceof File && <DuplicateWarning file={file} seller={seller} />
      }
      aside={() => (
        <Section title={say.rights}>
          <p>{say.rightsHint}</p>
        </Section>
      )}
      read={(values) => readForm(spec, values)}
      onSigned={(id) => onSigned(objectText("asset", id))}
    />
  );
}
