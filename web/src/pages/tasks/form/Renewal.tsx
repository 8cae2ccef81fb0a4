import { Button } from "../../../components/Button.tsx";
import { Section } from "../../../components/Layout.tsx";
import { inBothLanguages, type Part } from "../../../language.ts";
import { type AttestationFields, renewalAddress } from "../../../ledger/attestation_forms.ts";
import { optionLabel } from "../../../ledger/labels/labels.ts";
import { Organisation } from "../../../ledger/NameLinks.tsx";

const words = inBothLanguages(
  {
    askRegulator: (issuer: Part) => ["Ask ", issuer, " to renew the credential."],
    askAssessor: (issuer: Part) => [
      "Ask ",
      issuer,
      " or another accredited assessor for a new report. It will appear under To do for your signature.",
    ],
  },
  {
    askRegulator: (issuer) => ["请向", issuer, "申请续期资质。"],
    askAssessor: (issuer) => [
      "请委托",
      issuer,
      "或其他具备资质的评估机构出具新报告。报告将出现在待办中，供您签署。",
    ],
  },
);

/** The next step for the client of an expiring attestation. */
export function Renewal({ of }: { of: AttestationFields }) {
  const say = words();
  const address = renewalAddress(of);
  const ask = of.kind === "credential" ? say.askRegulator : say.askAssessor;
  return (
    <Section title={optionLabel("kind", of.kind)}>
      <p>
        {address ? (
          <Button kind="primary" href={address}>
            {say.renew}
          </Button>
        ) : (
          ask(<Organisation oid={of.issuer} />)
        )}
      </p>
    </Section>
  );
}
