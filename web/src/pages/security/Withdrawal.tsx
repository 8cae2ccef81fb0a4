import { to } from "../../address.ts";
import { count } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { RecordForm } from "../../forms/RecordForm.tsx";
import { type AttestationFields, revocationAddress } from "../../ledger/attestation_forms.ts";
import { TitleName } from "../../ledger/NameLinks.tsx";
import { readSubject } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import { words } from "../../oversight/security_words.ts";
import { isoMoment } from "../../time.ts";

/** Reissues a lawful basis for fewer persons. Its ground, purposes and end stay the same. */
export default function Withdrawal({ asset, by }: { asset: string; by: string }) {
  const say = words().withdrawal;
  const basis = useLoaded(
    (signal) => readSubject<AttestationFields>(`filing/${encodeURIComponent(asset)}/basis`, signal),
    [asset],
  );
  return (
    <Answer of={basis}>
      {({ fields }) => (
        <>
          <PageHeader
            title={say.title}
            actions={
              <Button kind="danger" href={revocationAddress(fields)}>
                {say.revoke}
              </Button>
            }
          >
            {say.effect}
          </PageHeader>
          <RecordForm
            kind="attest basis"
            by={by}
            title={<TitleName id={asset} />}
            fixed={{ "scope.subject": fields.scope?.subject }}
            initial={{ "basis.persons": "", to_s: isoMoment(Number(fields.to_s) * 1000) }}
            only={["basis.withdrawn", "basis.persons", "document", "salt", "to_s"]}
            required={["basis.withdrawn", "to_s"]}
            labels={{ "basis.persons": say.remaining }}
            hints={{
              "basis.persons": say.previously(count(fields.basis?.persons ?? 0)),
              document: say.evidence,
              to_s: "",
            }}
            actions={<Button href={to("title", asset)}>{say.cancel}</Button>}
            onward={<Button href={to("case", asset, { tab: "recipients" })}>{say.recipients}</Button>}
          />
        </>
      )}
    </Answer>
  );
}
