import { type Code, outcomes } from "circula";
import { Banner } from "../components/Banner.tsx";
import { UserText } from "../components/UserText.tsx";
import { words as shared } from "../components/words.ts";
import { loadTranslator, splitAtIds } from "../draft/Refusal.tsx";
import { language } from "../language.ts";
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

interface Props {
  readonly code?: string;
  readonly detail?: string;
  /** The request is not repeated automatically. */
  readonly isFinal?: boolean;
}

/** A refusal by the node or by the connector. */
export function Denied({ code = "", detail = "", isFinal }: Props) {
  const say = words();
  const translate = useLoaded(loadTranslator, []).value;
  if (!translate) return null;
  const cause = (
    <p>
      {splitAtIds(translate(String(detail).slice(0, detailMax))).map((part, at) =>
        at % 2 ? <Mention id={part} /> : <UserText text={part} most={detailMax} />,
      )}
      {detail && say.fullStop}
    </p>
  );
  if (code === "E_TERMS") return <Banner tone="info">{cause}</Banner>;
  const awaited = textFor(say.awaited, code);
  if (awaited) {
    return (
      <Banner tone="pending" title={awaited}>
        {cause}
        <p>{isFinal ? say.remedies.E_UNAVAILABLE : say.updates}</p>
      </Banner>
    );
  }
  const known = Object.hasOwn(outcomes, code) ? outcomes[code as Code][language()] : undefined;
  const remedy = textFor(say.remedies, code);
  return (
    <Banner
      tone={code === "E_FROZEN" ? "frozen" : "down"}
      title={textFor(say.refusals, code) ?? known ?? say.refused}
    >
      {cause}
      {remedy && <p>{remedy}</p>}
      {known && <p class="quiet">{shared().code(code)}</p>}
    </Banner>
  );
}
