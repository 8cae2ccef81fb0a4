import type { Shape } from "circula";
import { ObjectActions } from "../actions/ObjectActions.tsx";
import type { Action } from "../actions/offers.ts";
import { to } from "../address.ts";
import { money } from "../amount.ts";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { DownloadButton } from "../components/DownloadButton.tsx";
import { Facts } from "../components/Facts.tsx";
import { Section } from "../components/Layout.tsx";
import { downloadText } from "../download.ts";
import { anyDocument } from "../draft/new_record.ts";
import type { Milestone } from "../ledger/deal/contract.ts";
import type { Dispute, DisputeFields } from "../ledger/deal/disputed.ts";
import { taskAddress } from "../ledger/deal/task_address.ts";
import { optionLabel } from "../ledger/labels/labels.ts";
import { Organisation, TitleName } from "../ledger/NameLinks.tsx";
import { unlessWithheld } from "../ledger/queries.ts";
import { subjectAddress } from "../ledger/subject_address.ts";
import { ThreadPanel } from "../messages/ThreadPanel.tsx";
import { proofFile } from "../proof/check.ts";
import { lastValid } from "../time.ts";
import { canReject, type DisputeAction } from "./DisputeForm.tsx";
import { hasPassed, hasPrice, hasReply, Stage } from "./dispute.tsx";
import { Evidence } from "./Evidence.tsx";
import { words } from "./words.ts";

interface Props {
  readonly of: Dispute;
  readonly reader: string;
  readonly nowMs: number;
  /** The paths of the deal's proofs, including this dispute's. */
  readonly proofs: readonly string[];
}

/** One dispute, on the page of its deal. */
export function DisputeCase({ of: dispute, reader, nowMs, proofs }: Props) {
  const { fields } = dispute;
  const { currency, milestone, stay_until_s, refunded_minor } = fields;
  const say = words();
  const isOpen = fields.status === "open";
  return (
    <>
      <Section
        title={[say.caseTitle(milestone), " ", <Stage of={fields} nowMs={nowMs} />]}
        actions={isOpen && <Actions of={dispute} reader={reader} />}
      >
        {isOpen && (
          <p>{hasPassed(stay_until_s, nowMs) ? say.stayEnded : say.stayed(lastValid(stay_until_s))}</p>
        )}
        <Facts
          rows={[
            ...claimRows(fields),
            [say.amount, money(fields.amount_minor, currency)],
            [say.replyBy, isOpen && !hasReply(fields) && lastValid(fields.reply_by_s)],
            [say.ruleBy, isOpen && lastValid(fields.rule_by_s)],
            [say.price, hasPrice(fields) && <strong>{money(fields.price_minor, currency)}</strong>],
            [
              say.refund,
              refunded_minor !== "0" && [
                money(refunded_minor, currency),
                <div class="quiet">{say.refundNote}</div>,
              ],
            ],
            [say.licence, fields.licence_ended && say.licenceEnded],
          ]}
        />
        <Evidence id={dispute.id} of={fields} />
        <SaveProofs of={dispute} proofs={proofs} />
      </Section>
      {fields.claimant && <ThreadPanel id={dispute.id} title={say.messages} />}
    </>
  );
}

/** Warns the buyer while a disputed delivery can still be deemed accepted. */
export function NotRejected({ of, milestones }: { of: DisputeFields; milestones: readonly Milestone[] }) {
  const milestone = milestones[of.milestone - 1];
  if (!milestone || !canReject(milestone)) return null;
  const say = words();
  const form = `${taskAddress(of.contract, "accept", of.milestone)}?response=reject`;
  return (
    <Banner tone="warning" title={say.notRejected} actions={<Button href={form}>{say.reject}</Button>}>
      {say.rejectWhy(lastValid(milestone.accept_until_s))}
    </Banner>
  );
}

/** Empty for a price that was agreed without a dispute. */
export function claimRows({
  claimant,
  ground,
  claimed_price_minor,
  currency,
  reg_order,
  asset,
}: DisputeFields) {
  const say = words();
  if (!claimant) return [];
  return [
    [say.claimant, <Organisation oid={claimant} />],
    [say.ground, optionLabel("ground", ground)],
    [say.recall, reg_order && <a href={subjectAddress(reg_order)}>{say.viewRecall}</a>],
    [say.withdrawal, asset && <TitleName id={asset} />],
    [say.claimedPrice, money(claimed_price_minor, currency)],
  ] as const;
}

function Actions({ of: { id: dispute, version, fields }, reader }: Pick<Props, "of" | "reader">) {
  const { contract, milestone } = fields;
  const isSide = [fields.buyer, fields.seller].includes(reader);
  const offer = (step: DisputeAction, fields: Shape<"Dispute">): Action => ({
    kind: `dispute ${step}`,
    label: words()[step],
    style: step === "rule" ? "primary" : undefined,
    href: to("deal", contract, step, String(milestone)),
    record: { body: "Dispute", fields },
  });
  const main = [
    reader === fields.claimant && offer("withdraw", { withdraw: { dispute } }),
    isSide && offer("agree", { agree: { contract, milestone } }),
    isSide && offer("reply", { reply: { dispute, evidence: anyDocument } }),
    reader === fields.forum && offer("rule", { rule: { dispute, document: anyDocument } }),
  ];
  return <ObjectActions key={version} by={reader} main={main} />;
}

/** The file consists of concatenated bundles, which verify.html accepts. */
function SaveProofs({ of: { id, fields }, proofs }: Pick<Props, "of" | "proofs">) {
  const save = async () => {
    const names = [fields.seller, fields.buyer, fields.exchange, fields.forum].filter(Boolean);
    let text = "";
    // Sequential, because nodes limit concurrent requests.
    for (const path of proofs) text += await proofFile(path);
    for (const oid of names) text += (await unlessWithheld(proofFile(`/v1/proofs/org/${oid}`))) ?? "";
    downloadText(`case-${id}.proofs.json`, "application/json", text);
  };
  return (
    <div class="row">
      <DownloadButton save={save}>{words().downloadCaseFile}</DownloadButton>
      <span class="quiet">{words().saveHint}</span>
    </div>
  );
}
