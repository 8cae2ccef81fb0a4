import { ObjectActions } from "../../actions/ObjectActions.tsx";
import { to } from "../../address.ts";
import { money, share } from "../../amount.ts";
import type { Who } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Badge } from "../../components/Badge.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Columns, Section } from "../../components/Layout.tsx";
import { type MemberPageProps, membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Documents } from "../../documents/Documents.tsx";
import { optionLabel } from "../../ledger/labels/labels.ts";
import { Organisation, TitleName } from "../../ledger/NameLinks.tsx";
import { titleSubject } from "../../ledger/names.ts";
import { ledgerTime, readSubject } from "../../ledger/queries.ts";
import { restrictionOf } from "../../ledger/restriction/load.ts";
import { RestrictionNotice } from "../../ledger/restriction/Restriction.tsx";
import { useLoaded } from "../../loaded.ts";
import { AllProofs } from "../../proof/AllProofs.tsx";
import { valueProof } from "../../proof/same.ts";
import { day, lastValid } from "../../time.ts";
import { words } from "../../titles/pledge_words.ts";
import { type PledgeFields, stageOf, stageTones } from "./stage.ts";

export default membersOnly(Pledge);

function Pledge({ path: [id = ""], who }: MemberPageProps) {
  const loaded = useLoaded((signal) => load(id, signal), [id]);
  return <Answer of={loaded}>{(value) => <Details {...value} who={who} />}</Answer>;
}

async function load(id: string, signal: AbortSignal) {
  const pledge = await readSubject<PledgeFields>(`pledge/${encodeURIComponent(id)}`, signal);
  const key = titleSubject(pledge.fields.subject);
  const [title, restriction, nowMs] = await Promise.all([
    readSubject<{ status: string; valid_to_s: string }>(key, signal),
    restrictionOf(key),
    ledgerTime(signal),
  ]);
  const isInForce = title.fields.status === "certified" && nowMs < Number(title.fields.valid_to_s) * 1000;
  return { pledge, title, restriction, isInForce, stage: stageOf(pledge.fields, nowMs) };
}

type Props = Awaited<ReturnType<typeof load>> & { readonly who: Who };

function Details(props: Props) {
  const { pledge, title, restriction, isInForce, stage } = props;
  const { fields } = pledge;
  const say = words();
  const isOpen = fields.status === "open";
  const proofs = [pledge, title].map(valueProof);
  return (
    <>
      <PageHeader
        context={<a href={to("pledges")}>{say.pages.pledges}</a>}
        title={say.pledge}
        status={<Badge tone={stageTones[stage]}>{say.stages[stage]}</Badge>}
        actions={isOpen && <Actions {...props} />}
        proof={<AllProofs of={proofs} covers={say.covers} />}
      >
        {isOpen && isInForce && (stage === "overdue" ? say.canBeEnforced : say.locked)}
      </PageHeader>
      {isOpen && !isInForce && (
        <Banner tone="down" title={say.titleEnded}>
          {say.onlyRelease}
        </Banner>
      )}
      {isOpen && isInForce && restriction && <RestrictionNotice of={restriction} />}
      <Columns side={<Valuation of={fields} />}>
        <Section title={say.terms}>
          <Facts
            rows={[
              [say.data, <TitleName id={fields.subject} />],
              [say.shares, `${optionLabel("right", fields.right)} · ${share(fields.ppm)}`],
              [say.holder, <Organisation oid={fields.holder} />],
              [say.lender, <Organisation oid={fields.lender} />],
              [say.debt, money(fields.secured_minor, fields.currency)],
              [say.due, day(`${fields.maturity_s}000`)],
              [say.titleUntil, isOpen && isInForce && lastValid(title.fields.valid_to_s)],
              [
                say.registered,
                [day(`${fields.opened_at_s}000`), " · ", <Organisation oid={fields.registrar} />],
              ],
              [
                say.stages[stage],
                !isOpen && [day(`${fields.ended_at_s}000`), " · ", <Organisation oid={fields.ended_by} />],
              ],
              [
                say.purchaser,
                fields.purchaser && [
                  <Organisation oid={fields.purchaser} />,
                  ` · ${share(fields.purchased_ppm)}`,
                ],
              ],
            ]}
          />
        </Section>
        <Documents
          of={[pledge.subject]}
          labels={new Map([[fields.valuation.document?.digest ?? "", say.valuation]])}
        />
      </Columns>
    </>
  );
}

function Actions({ pledge: { id, fields }, isInForce, stage, who }: Props) {
  const say = words();
  const isLender = who.oid === fields.lender;
  const canEnforce = isLender && isInForce && stage === "overdue";
  return (
    <>
      <ObjectActions
        id={fields.subject}
        by={who.oid}
        main={[isLender && { kind: "title renew", label: say.renew }]}
      />
      <ObjectActions
        id={id}
        by={who.oid}
        main={[
          { kind: "pledge release", label: say.release },
          canEnforce && { kind: "pledge enforce", label: say.enforce, style: "primary" },
        ]}
      />
    </>
  );
}

function Valuation({ of: { valuation } }: { of: PledgeFields }) {
  const say = words();
  const { value_minor = "0", currency = "", issuer = "", from_s } = valuation;
  return (
    <Section title={say.valuation}>
      <Facts
        rows={[
          [say.value, money(value_minor, currency)],
          [say.baseDate, day(`${from_s}000`)],
          [say.assessor, <Organisation oid={issuer} />],
        ]}
      />
      <p class="quiet">{say.valuationNote}</p>
    </Section>
  );
}
