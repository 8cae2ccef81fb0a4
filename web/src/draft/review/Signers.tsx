import { type Draft, fingerprint, missingSigners } from "circula";
import { signersOf, timeTextMs } from "circula/internal";
import type { ComponentChildren } from "preact";
import { Badge } from "../../components/Badge.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Id } from "../../components/Id.tsx";
import { Disclosure, Section } from "../../components/Layout.tsx";
import { UserText } from "../../components/UserText.tsx";
import { wordFor } from "../../ledger/words.ts";
import { moment } from "../../time.ts";
import { keyIn, type ProvenState } from "./proven.ts";
import { Party } from "./Summary.tsx";
import { words } from "./words.ts";

interface Props {
  readonly draft: Draft;
  readonly state: ProvenState;
  /** The keys that have yet to sign, if the draft does not contain the signatures. */
  readonly missing?: readonly string[];
  readonly unlocked?: readonly string[];
  /** Controls for choosing other keys. */
  readonly children?: ComponentChildren;
  /** Labels of the reader's own keys. */
  readonly names?: ReadonlyMap<string, string>;
  readonly showsKeys?: boolean;
  readonly showsDeadline?: boolean;
  /** The deadline of the task that the draft completes, if that is earlier than the draft's own. */
  readonly deadlineMs?: number;
}

export const ownerOf = (draft: Draft, state: ProvenState, key: string) =>
  keyIn(state, key).oid ?? draft.oids.get(key) ?? "";

export const usageLabel = (usage: string | undefined) =>
  usage ? wordFor(words().usages, usage) : words().key;

/** Distinguishes keys of the same usage. */
export const keyLabel = (usage: string | undefined, key: string, name?: string) =>
  `${usageLabel(usage)} ${key.slice(0, 10)}…${name ? ` (${name})` : ""}`;

export function Signers({
  draft,
  state,
  missing = missingSigners(draft),
  unlocked = [],
  children,
  names,
  showsKeys = false,
  showsDeadline = true,
  deadlineMs = Number.POSITIVE_INFINITY,
}: Props) {
  const say = words();
  const signers = signersOf(draft)
    .map((key) => ({ key, owner: ownerOf(draft, state, key), proven: keyIn(state, key) }))
    .sort((a, b) => a.owner.localeCompare(b.owner));
  const expiresMs = Math.min(
    deadlineMs,
    ...draft.records.map(({ fields }) => Date.parse(timeTextMs(fields.expires_at_ms))),
  );
  const badge = (key: string) => {
    if (!missing.includes(key)) return <Badge tone="valid">{say.signed}</Badge>;
    return unlocked.includes(key) ? (
      <Badge tone="info">{say.you}</Badge>
    ) : (
      <Badge tone="pending">{say.unsigned}</Badge>
    );
  };
  const named = (key: string) => names?.has(key) && [" · ", <UserText text={names.get(key) ?? ""} />];
  return (
    <Section title={say.signers}>
      {signers.map(({ key, owner, proven }) => (
        <div key={key}>
          <Party oid={owner} state={state} />
          <div class="spread">
            <span class="quiet">
              {proven.oid ? usageLabel(proven.usage) : say.ownerUnproven}
              {named(key)}
            </span>
            {badge(key)}
          </div>
        </div>
      ))}
      {signers.some(({ key }) => names?.has(key)) && <p class="quiet">{say.namesUnproven}</p>}
      {showsDeadline && <p class="quiet">{say.expires(moment(expiresMs))}</p>}
      <Disclosure title={say.keys} open={showsKeys}>
        {signers.map(({ key, owner, proven }) => (
          <p key={key}>
            <Party oid={owner} state={state} /> · {usageLabel(proven.usage)}
            {named(key)} <Id value={key} />
          </p>
        ))}
        {children}
        <Facts rows={[[say.ledgerFingerprint, fingerprint(draft.chainId)]]} />
      </Disclosure>
    </Section>
  );
}
