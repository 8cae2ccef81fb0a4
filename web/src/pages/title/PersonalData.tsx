import type { TitleStory } from "circula/internal";
import { to } from "../../address.ts";
import { count } from "../../amount.ts";
import type { Subject, Who } from "../../api_types.ts";
import { Badge } from "../../components/Badge.tsx";
import { Button } from "../../components/Button.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Section } from "../../components/Layout.tsx";
import { usePaged } from "../../components/Pager.tsx";
import { inBothLanguages } from "../../language.ts";
import { ReportStatus } from "../../ledger/assessments/ReportTable.tsx";
import type { AttestationFields } from "../../ledger/attestation_forms.ts";
import { Purposes } from "../../ledger/deal/Purposes.tsx";
import { optionLabel } from "../../ledger/labels/labels.ts";
import { TitleName } from "../../ledger/NameLinks.tsx";
import { objectAddress } from "../../ledger/subject_address.ts";
import { words as securityWords } from "../../oversight/security_words.ts";
import { lastValid } from "../../time.ts";
import type { Register } from "../../titles/register.ts";
import { applicantsOf, standingOf } from "../../titles/standing.ts";

const words = inBothLanguages(
  {
    basis: "Lawful basis",
    persons: "Persons covered",
    missing: "Not filed",
    private: "Visible only to the holders and their supervisors",
    atSource: "Shown to its holders on the source's page",
    file: "File lawful basis",
    update: "Update lawful basis",
  },
  {
    basis: "合法性基础",
    persons: "涉及人数",
    missing: "尚未备案",
    private: "仅权利人及其监督机构可见",
    atSource: "权利人可在数据来源的页面查看",
    file: "备案合法性基础",
    update: "更新合法性基础",
  },
);

interface Props {
  readonly register: Register;
  readonly story: TitleStory;
  readonly who: Who | undefined;
}

/** The lawful basis of each asset whose personal information the title contains. */
export default function PersonalData({ register, story, who }: Props) {
  const { rights } = standingOf(story);
  const { id, protection, nowMs } = register;
  const { assets = [], personal_information = "" } = protection?.state.fields ?? {};
  const { items, pager } = usePaged(assets, 4);
  if (!protection) return null;
  const [say, { withdrawal }] = [words(), securityWords()];
  const owners =
    rights.length > 0 ? rights.flatMap(({ holders }) => holders.map(({ oid }) => oid)) : applicantsOf(story);
  const isOwner = owners.includes(who?.oid ?? "");
  const basisOf = (asset: string) => protection.bases.find(({ fields }) => fields.scope?.subject === asset);
  const own = basisOf(id);
  const absence = (asset: string) =>
    asset !== id ? say.atSource : isOwner || who?.reads === "all" ? say.missing : say.private;
  return (
    <Section
      title={say.personalInformation}
      actions={<Badge>{optionLabel("personal_information", personal_information)}</Badge>}
    >
      {items.map((asset) => {
        const basis = basisOf(asset);
        return (
          <Facts
            key={asset}
            rows={[
              [say.source, asset !== id && <TitleName id={asset} />],
              ...(basis ? basisRows(basis, nowMs) : [[say.basis, absence(asset)] as const]),
            ]}
          />
        );
      })}
      {pager}
      {isOwner && (
        <div class="actions">
          {assets.includes(id) && (
            <Button href={to("new", "attest basis", { "scope.subject": id })}>
              {own ? say.update : say.file}
            </Button>
          )}
          {own && !own.fields.revoked_by && (
            <Button href={to("security", "withdrawal", id)}>{withdrawal.title}</Button>
          )}
          <Button href={to("case", id, { tab: "recipients" })}>{withdrawal.recipients}</Button>
        </div>
      )}
    </Section>
  );
}

function basisRows({ subject, fields }: Subject<AttestationFields>, nowMs: number) {
  const say = words();
  const { ground = "", persons = 0, purposes } = fields.basis ?? {};
  return [
    [
      say.basis,
      <>
        <a href={objectAddress(subject)}>{optionLabel("basis.ground", ground)}</a>{" "}
        <ReportStatus report={{ subject, fields }} nowMs={nowMs} />
      </>,
    ],
    [say.persons, count(persons)],
    [say.purposes, <Purposes of={purposes} />],
    [say.validUntil, lastValid(fields.to_s ?? "0")],
  ] as const;
}
