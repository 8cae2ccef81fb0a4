// Who holds a right, and whether a certificate stands.
import { cutoffOf, hasEndedBy, provenHolders, provenPledges } from "../content/dated.ts";
import type { TitleChange } from "../content/title.ts";
import { CertificateState, type Holder } from "../generated/messages.ts";
import type { BundleFacts } from "../proof/bundle_facts.ts";
import { contentAs } from "../proof/subject.ts";
import { objectText } from "../values/object_id.ts";
import { lastValidText } from "../values/time.ts";
import { type DocumentLanguage, word } from "../values/words.ts";
import { type Beside, type Certificate, isInForce, isRevoked } from "./beside.ts";
import { objectOf } from "./subject_sheet.ts";
import { cutoffText, dayOfSeconds, dayText, minuteText, shareText, type Values } from "./texts.ts";

export function rightValues(facts: BundleFacts, beside: Beside, language: DocumentLanguage): Values {
  const { subject } = facts;
  const object = objectOf(subject);
  const { holders, changes } = provenHolders(facts);
  const cutoff = cutoffOf(facts);
  const certificate = beside.certificateOf(object);
  return {
    object: beside.named(object),
    right: word(language, "rights", subject.slice(-1)),
    holders: holderList(holders ?? [], beside),
    over: certificate !== undefined && hasEndedBy(certificate, certificate.atS * 1000n, cutoff),
    ...cutoffValues(facts),
    unproven: !holders,
    held: holders !== undefined && holders.length > 0,
    ...(certificate && { certificate: standing(certificate, beside) }),
    has_changes: changes.length > 0,
    changes: changes.map((change) => changeValues(change, beside, language)),
  };
}

export function pledgesValues(facts: BundleFacts, beside: Beside, language: DocumentLanguage): Values {
  const pledges = provenPledges(facts).map(({ pledge, right, holder, lender, ppm }) => ({
    pledge: objectText("pledge", pledge),
    right: word(language, "rights", right.charAt(0).toUpperCase()),
    holder: beside.named(holder),
    lender: beside.named(lender),
    share: shareText(ppm),
  }));
  return {
    object: beside.named(objectOf(facts.subject)),
    pledged: pledges.length > 0,
    pledges,
    ...cutoffValues(facts),
  };
}

function cutoffValues(facts: BundleFacts): Values {
  const { beforeMs, height } = cutoffOf(facts);
  if (height !== undefined) return { block: String(height) };
  return { time: beforeMs === undefined ? minuteText(facts.block.time_ms) : cutoffText(beforeMs) };
}

export function certificateValues(
  { subject, value, block }: BundleFacts,
  beside: Beside,
): Values | undefined {
  const state = value && contentAs(CertificateState, value.content);
  if (!state) return undefined;
  const number = subject.slice(subject.indexOf("/") + 1);
  const certificate = { ...state, number, atS: block.time_ms / 1000n };
  return {
    ...standing(certificate, beside),
    object: beside.named(objectText("product", state.asset)),
  };
}

function changeValues(change: TitleChange, beside: Beside, language: DocumentLanguage): Values {
  const { step, entry, from, to, after } = change;
  const postedMs = beside.timesMs.get(entry);
  return {
    step: word(language, "steps", step),
    to: holderList(to, beside),
    after: holderList(after, beside),
    entry: String(entry),
    ...(postedMs !== undefined && { date: dayText(postedMs) }),
    ...(from && { from: beside.named(from) }),
  };
}

function holderList(holders: readonly Holder[], beside: Beside): Values[] {
  return holders
    .toSorted((a, b) => (a.oid < b.oid ? -1 : 1))
    .map(({ oid, ppm }, at) => ({
      ...beside.named(oid),
      share: shareText(ppm),
      more: at + 1 < holders.length,
    }));
}

/** Whether it stood when its own proof was made. */
function standing(certificate: Certificate, beside: Beside): Values {
  const { number, registrar, issued_at_s, valid_to_s, revoked_at_s, atS } = certificate;
  return {
    number,
    registrar: beside.named(registrar),
    issued: dayOfSeconds(issued_at_s),
    until: beside.version === 1 ? dayOfSeconds(valid_to_s) : lastValidText(valid_to_s),
    in_force: isInForce(certificate),
    revoked: isRevoked(certificate),
    revoked_on: dayOfSeconds(revoked_at_s),
    proven_for: minuteText(atS * 1000n),
  };
}
