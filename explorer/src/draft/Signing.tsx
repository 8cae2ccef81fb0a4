import { type Draft, missingSigners, type SignedEnvelope, sealDraft } from "circula";
import { Problem } from "../components/Problem.tsx";
import { moment } from "../time.ts";
import { Contents } from "./Contents.tsx";
import type { Prepared } from "./prepare.ts";
import { refusal } from "./problems.ts";
import { SignElsewhere } from "./SignElsewhere.tsx";
import { Signers } from "./Signers.tsx";
import { SignHere } from "./SignHere.tsx";
import type { KeyFile } from "./take_files.ts";
import { words } from "./words.ts";

interface Props {
  readonly prepared: Prepared;
  /** The same, with the signatures that there are. */
  readonly draft: Draft;
  readonly isHere: boolean;
  readonly keys: readonly KeyFile[];
  readonly take: (files: FileList | null) => void;
  readonly prefer: (key: string) => void;
  /** The draft for other keys, where these can sign instead. */
  readonly askInstead: (keys: readonly string[]) => Promise<Draft | undefined>;
  readonly again: () => void;
  readonly onSigned: (draft: Draft) => void;
  readonly onSend: (envelope: SignedEnvelope) => void;
}

/** What a draft says, whether the ledger would accept it, and who has signed. */
export function Signing({ prepared, draft, prefer, again, onSend, ...signing }: Props) {
  const { forecast, open } = prepared;
  const say = words();
  // The page says which one it cannot read: nobody signs what is not shown.
  if (draft.records.some(({ body }) => !body)) return <Contents records={draft.records} />;
  const refused = forecast.filter(({ code }) => code !== "E_OK");
  const expiresMs = Math.min(...draft.records.map(({ fields }) => Number(fields.expires_at_ms)));
  const isComplete = missingSigners(draft).length === 0;
  return (
    <>
      <h2>{say.whatIsSigned}</h2>
      <Contents records={draft.records} />
      {refused.length > 0 ? (
        <>
          <p>{say.refused}</p>
          {refused.map(({ record, code, detail }) => (
            <Problem key={record} problem={refusal(code, detail)} />
          ))}
          <button type="button" onClick={again}>
            {say.again}
          </button>
        </>
      ) : (
        <>
          <p class="quiet">
            {forecast.length < draft.records.length ? say.firstAccepted : say.accepted}{" "}
            {say.validUntil(moment(expiresMs))}
          </p>
          <Signers prepared={prepared} draft={draft} prefer={prefer} />
          {open.map(({ oid }) => (
            <p key={oid} class="draft-note" role="alert">
              {say.alsoNeeded(oid)}
            </p>
          ))}
          {isComplete ? (
            <p>
              {say.complete}{" "}
              <button type="button" class="primary" onClick={() => onSend(sealDraft(draft))}>
                {say.send}
              </button>
            </p>
          ) : (
            <Ways draft={draft} {...signing} />
          )}
        </>
      )}
    </>
  );
}

type Signatures = Pick<Props, "draft" | "isHere" | "keys" | "take" | "askInstead" | "onSigned">;

function Ways({ isHere, ...signing }: Signatures) {
  return (
    <>
      {isHere && <SignHere {...signing} />}
      <SignElsewhere draft={signing.draft} take={signing.take} />
    </>
  );
}
