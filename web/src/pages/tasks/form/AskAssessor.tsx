import { to } from "../../../address.ts";
import { Button } from "../../../components/Button.tsx";
import { Section } from "../../../components/Layout.tsx";
import { RequestAssessment } from "../../../messages/RequestAssessment.tsx";
import type { Item } from "../../../tasks/form/items.ts";
import { scopeOf } from "../../../tasks/form/security_responses.ts";
import { words } from "../../../tasks/form/words.ts";

/** The holder has the task of de-identification, but the assessor is the record's author. */
export function AskAssessor({ item }: { item: Item }) {
  const say = words();
  return (
    <Section title={say.responses.deidentification}>
      <p>{say.notes.deidentification}</p>
      <div class="row">
        <RequestAssessment title={item.next.scope?.subject ?? ""} activity="deidentification">
          <Button kind="primary" href={to("assessments")}>
            {say.findAssessor}
          </Button>
        </RequestAssessment>
        <a href={to("new", "attest deidentification", scopeOf(item))}>{say.assessorForm}</a>
      </div>
    </Section>
  );
}
