// An organisation's CDO, approval policy, mandates and recent approvals.
import { to } from "../../../address.ts";
import { Banner } from "../../../components/Banner.tsx";
import { Button } from "../../../components/Button.tsx";
import { Facts } from "../../../components/Facts.tsx";
import { Section } from "../../../components/Layout.tsx";
import { statusAt } from "../../../ledger/controls/mandates.ts";
import { Policies } from "../../../ledger/controls/Policies.tsx";
import { policyAt, requiredKeys } from "../../../ledger/controls/policy.ts";
import { Status } from "../../../ledger/Status.tsx";
import { objectAddress } from "../../../ledger/subject_address.ts";
import { day, lastValid } from "../../../time.ts";
import { ApprovalLog } from "./ApprovalLog.tsx";
import type { Controls } from "./load.ts";
import { Mandates } from "./Mandates.tsx";
import { words } from "./words.ts";

interface Props {
  readonly oid: string;
  readonly controls: Controls | null;
  readonly reader: string | undefined;
  readonly nowMs: number;
}

export default function Approvals({ oid, controls, reader, nowMs }: Props) {
  const say = words();
  if (!controls) return <Banner tone="info" title={say.needsRules} />;
  const { policy, mandates, approvals } = controls;
  const isOwn = reader === oid;
  return (
    <>
      <Cdo {...controls} isOwn={isOwn} nowMs={nowMs} />
      {policy === undefined ? (
        <Banner tone="info" title={say.isPrivate}>
          {!reader && <a href={to("sign-in")}>{say.signIn}</a>}
        </Banner>
      ) : (
        <Policy {...controls} isOwn={isOwn} nowMs={nowMs} />
      )}
      {(policy !== undefined || mandates.length > 0) && <Mandates {...{ mandates, isOwn, reader, nowMs }} />}
      {policy && <ApprovalLog oid={oid} rows={approvals} />}
    </>
  );
}

type PartProps = Controls & { readonly isOwn: boolean; readonly nowMs: number };

function Cdo({ appointment, keys, isOwn, nowMs }: PartProps) {
  const say = words();
  const { from_s, to_s, revoked_by } = appointment?.fields ?? {};
  const cdoKeys = keys.filter(({ usage }) => usage === "cdo").map(({ key }) => `${key.slice(0, 10)}…`);
  const actions = [
    appointment && <Button href={objectAddress(appointment.subject)}>{say.details}</Button>,
    isOwn && <Button href={to("new", "attest cdo")}>{appointment ? say.reappoint : say.appoint}</Button>,
  ];
  return (
    <Section title={say.cdo} actions={actions}>
      <Facts
        rows={[
          [say.appointment, appointment ? <Status of={statusAt(nowMs, to_s, revoked_by)} /> : say.none],
          [say.since, from_s && day(`${from_s}000`)],
          [say.validUntil, to_s && !revoked_by && lastValid(to_s)],
          [say.cdoKeys, cdoKeys.join(" · ") || say.none],
        ]}
      />
    </Section>
  );
}

function Policy({ policy, keys, isOwn, nowMs }: PartProps) {
  const say = words();
  const state = policyAt(policy?.fields ?? {}, nowMs);
  const lacksKeys = [state.current, state.pending]
    .flatMap((terms) => terms?.approval_rules ?? [])
    .flatMap(requiredKeys)
    .some(({ usage, count }) => keys.filter((key) => key.usage === usage).length < count);
  return (
    <>
      {lacksKeys && (
        <Banner tone="warning" title={say.lacksKeys}>
          {isOwn && <a href={to("new", "key add")}>{say.addKey}</a>}
        </Banner>
      )}
      <Policies
        of={state}
        change={isOwn && <Button href={to("new", "approval-policy set")}>{say.setPolicy}</Button>}
        cancel={isOwn && <Button href={to("new", "approval-policy cancel")}>{say.cancelChange}</Button>}
      />
    </>
  );
}
