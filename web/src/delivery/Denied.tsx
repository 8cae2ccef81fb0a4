import { hasFrozenAcceptance } from "circula/internal";
import { Banner } from "../components/Banner.tsx";
import { ErrorCode } from "../components/ErrorCode.tsx";
import { EnglishDetail } from "../components/errors/EnglishDetail.tsx";
import { splitAtIds, useExplain, withFullStop } from "../components/errors/explain.ts";
import { outcomeOf } from "../components/errors/outcome.ts";
import type { Reported } from "../components/errors/types.ts";
import { UserText } from "../components/UserText.tsx";
import { language } from "../language.ts";
import { rulesInForce } from "../ledger/queries.ts";
import { SubjectLink } from "../ledger/SubjectLink.tsx";
import { isObjectId, subjectAddress } from "../ledger/subject_address.ts";
import { useLoaded } from "../loaded.ts";
import { words } from "./words.ts";

const detailMax = 400;

const textFor = (texts: Readonly<Record<string, string>>, code: string) =>
  Object.hasOwn(texts, code) ? texts[code] : undefined;

/** The message already names the kind of an object. */
const Mention = ({ id }: { id: string }) =>
  isObjectId(id) && !/^(as|pd|en)-/.test(id) ? (
    <a href={subjectAddress(id)}>{id.slice(0, 9)}</a>
  ) : (
    <SubjectLink id={id} />
  );

function FrozenAcceptance() {
  const rules = useLoaded(rulesInForce, []).value;
  return rules ? (
    <p>{words()[hasFrozenAcceptance(rules) ? "acceptanceRestarts" : "acceptanceRuns"]}</p>
  ) : null;
}

interface Props extends Reported {
  /** The request is not repeated automatically. */
  readonly isFinal?: boolean;
}

/** A refusal by the node or by the connector. */
export function Denied({ code = "", detail, message, isFinal }: Props) {
  const say = words();
  const explained = useExplain()?.({ code, detail, message });
  if (!explained) return null;
  const cause = (
    <p>
      {splitAtIds(withFullStop(explained.cause.slice(0, detailMax))).map((part, at) =>
        at % 2 ? <Mention id={part} /> : <UserText text={part} most={detailMax} />,
      )}
    </p>
  );
  const original = <EnglishDetail text={explained.original} />;
  if (code === "E_TERMS")
    return (
      <Banner tone="info">
        {cause}
        {original}
      </Banner>
    );
  const awaited = textFor(say.awaited, code);
  if (awaited) {
    return (
      <Banner tone="pending" title={awaited}>
        {cause}
        <p>{isFinal ? say.remedies.E_UNAVAILABLE : say.updates}</p>
        {original}
      </Banner>
    );
  }
  const known = outcomeOf(code)?.[language()];
  const remedy = textFor(say.remedies, code) ?? (explained.original && explained.remedy);
  return (
    <Banner
      tone={code === "E_FROZEN" ? "frozen" : "down"}
      title={textFor(say.refusals, code) ?? known ?? say.refused}
    >
      {cause}
      {remedy && <p>{remedy}</p>}
      {code === "E_FROZEN" && <FrozenAcceptance />}
      {known && <ErrorCode code={code} />}
      {original}
    </Banner>
  );
}
