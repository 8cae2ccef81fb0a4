import type { Holder } from "circula";
import type { TitleStory } from "circula/internal";
import { hasPledges } from "circula/internal";
import { ObjectActions } from "../../actions/ObjectActions.tsx";
import { to } from "../../address.ts";
import type { Who } from "../../api_types.ts";
import { Button } from "../../components/Button.tsx";
import { isSupervisor } from "../../ledger/access.ts";
import { relatedAttestations, statusOf } from "../../ledger/assessments/reports.ts";
import { rulesInForce, subjectFields } from "../../ledger/queries.ts";
import { rightKinds } from "../../ledger/titles.ts";
import { useLoaded } from "../../loaded.ts";
import { titleOrderActions } from "../../oversight/buttons.tsx";
import type { Register } from "../../titles/register.ts";
import { applicantsOf, openEvents, standingOf } from "../../titles/standing.ts";
import { words } from "../../titles/words.ts";

interface Props {
  readonly register: Register;
  readonly story: TitleStory;
  readonly who: Who;
}

/** The main actions for the reader's role. The dry run removes any that the ledger would refuse. */
export function Actions({ register, story, who }: Props) {
  const { state, rights, freezes, endsMs } = standingOf(story);
  const say = words();
  const { id } = register;
  const isReader = ({ oid }: Holder) => oid === who.oid;
  const held = rights.filter(({ holders }) => holders.some(isReader)).map(({ kind }) => kind);
  const isPending = state === "applied" || state === "notice";
  const isOwn = isPending ? applicantsOf(story).includes(who.oid) : held.length > 0;
  // The rights to an operation's resources and products cannot be disposed of, and only its products are sold.
  const loaded = useLoaded(
    async (signal) => {
      const canPledge = held.length > 0 && hasPledges(await rulesInForce(signal));
      return {
        canPledge,
        isOperated: isOwn && (await subjectFields(`operated/${id}`, signal)) !== undefined,
        isValued: canPledge && (await hasValuation(register, who.oid, signal)),
      };
    },
    [id, isOwn],
  );
  if (!loaded.value && !loaded.problem) return null;
  const { canPledge, isOperated, isValued } = loaded.value ?? {};
  const isTradable =
    !(isOperated && register.registered.kind === "asset") &&
    state === "in_force" &&
    freezes.length === 0 &&
    register.inherited?.code !== "E_PUBLIC_ASSET";
  const operates = isTradable && held.includes("operation");
  const canDispose = isOwn && isTradable && !isOperated;
  const isShared = rights.some(({ holders }) => holders.length > 1 && holders.some(isReader));
  const free = canDispose && canPledge && freeShare(story, who.oid);
  const renewal = { "renew.to_s": BigInt(endsMs / 1000 + 366 * 86_400) };
  return (
    <div class="actions">
      {(operates || (isPending && isOwn)) && (
        <Button href={to("sell", id)}>{isPending ? say.continueSelling : say.sell}</Button>
      )}
      {free && !isValued && (
        <Button href={to("assessments", { tab: "assessors", for: "valuation", title: id })}>
          {say.valueToPledge}
        </Button>
      )}
      {isSupervisor(who) && <Button href={to("case", id)}>{say.openCase}</Button>}
      <ObjectActions
        id={id}
        by={who.oid}
        more={[operates && register.registered.kind === "product" && "product version"]}
        main={[
          free &&
            isValued && {
              kind: "pledge open",
              label: say.pledge,
              href: to("new", "pledge open", { "open.subject": id, ...free }),
            },
          canDispose && { kind: "transfer", label: say.transfer },
          canDispose && isShared && { kind: "surrender", label: say.surrenderShare },
          canDispose && operates && { kind: "licence grant", label: say.license },
          isOwn && { kind: "title renew", label: say.renew, sample: renewal },
          !isOwn && !isSupervisor(who) && { kind: "objection open", label: say.object },
          ...titleOrderActions(id, freezes.length > 0, who),
        ]}
      />
    </div>
  );
}

/** A pledge requires a valuation that the holder commissioned. */
async function hasValuation({ id, registered, nowMs }: Register, holder: string, signal: AbortSignal) {
  return (await relatedAttestations(`${registered.kind}/${id}`, signal)).some(
    (one) =>
      one.fields.kind === "valuation" &&
      one.fields.scope?.client === holder &&
      statusOf(one, nowMs) === "valid",
  );
}

/** The initial values of a pledge: the holder's unpledged share, of the right to operate if it has one. */
function freeShare(story: TitleStory, oid: string) {
  const shares = story.rights.map(({ letter, changes }) => {
    const pledged = openEvents(story, "pledged").filter(
      ({ facts }) => facts.rights === letter && facts.holder === oid,
    );
    const held = changes.at(-1)?.after.find((holder) => holder.oid === oid)?.ppm ?? 0;
    return {
      kind: rightKinds[letter],
      ppm: pledged.reduce((rest, { facts }) => rest - (facts.ppm ?? 0), held),
    };
  });
  const share = shares.findLast(({ ppm }) => ppm > 0);
  return share && { "open.right": share.kind, "open.ppm": String(share.ppm / 10_000) };
}
