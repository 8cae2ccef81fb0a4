import type { SignedEnvelope } from "circula";
import { useState } from "preact/hooks";
import type { DraftProps } from "./new_record.ts";
import { OpenDraft } from "./OpenDraft.tsx";
import { unanswered } from "./outbox.ts";
import { Sending } from "./Sending.tsx";
import "./draft.css";

/** Loaded by `DraftToSign`. What was sent before and has no answer comes first: the draft could be the same again. */
export function DraftRoom({ onAccepted, ...draft }: DraftProps) {
  const [earlier, setEarlier] = useState(unanswered);
  const [sent, setSent] = useState<SignedEnvelope>();
  if (earlier)
    return <Sending envelope={earlier} isEarlier takesMore startAgain={() => setEarlier(undefined)} />;
  if (sent) {
    const startAgain = () => setSent(undefined);
    return (
      <Sending envelope={sent} takesMore={!draft.records} onAccepted={onAccepted} startAgain={startAgain} />
    );
  }
  return <OpenDraft {...draft} onSend={setSent} />;
}
