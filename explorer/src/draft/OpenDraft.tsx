import { type Draft, mergeDrafts, type SignedEnvelope } from "circula";
import { useState } from "preact/hooks";
import { Answer } from "../components/Answer.tsx";
import { useDrop } from "../drop.ts";
import { useLoaded } from "../loaded.ts";
import { DraftChoice } from "./DraftChoice.tsx";
import type { DraftProps } from "./new_record.ts";
import { prepare, review } from "./prepare.ts";
import { asAnswer } from "./problems.ts";
import { Signing } from "./Signing.tsx";
import { signsHere } from "./signs_here.ts";
import { isSameDraft, type KeyFile, takeFiles } from "./take_files.ts";
import { words } from "./words.ts";

interface Props extends Omit<DraftProps, "onAccepted"> {
  readonly onSend: (envelope: SignedEnvelope) => void;
}

/** A draft until all have signed it: made here, or taken from a file. */
export function OpenDraft({ records, by, signers, onSend }: Props) {
  const [wish] = useState(records && { records, by, signers });
  const [preferred, setPreferred] = useState<ReadonlySet<string>>(new Set());
  const [file, setFile] = useState<Draft>();
  const [signed, setSigned] = useState<Draft>();
  const [keys, setKeys] = useState<readonly KeyFile[]>([]);
  const [notes, setNotes] = useState<readonly string[]>([]);
  const isHere = useLoaded(signsHere, []).value ?? false;

  const prepared = useLoaded(
    async (signal) => {
      if (file) return asAnswer(review(file, signal));
      return wish && asAnswer(prepare(wish, preferred, signal));
    },
    [file, preferred],
  );
  const draft = signed ?? prepared.value?.draft;

  const take = async (files: Iterable<File> | null | undefined) => {
    const taken = await takeFiles(files ?? [], isHere);
    const remarks = [...taken.notes];
    let current = draft;
    for (const { name, draft: next } of taken.drafts) {
      const isSame = current && isSameDraft(current, next);
      if (current && !isSame) remarks.push(words().otherDraft(name));
      if (!isSame) setFile(next);
      current = current && isSame ? mergeDrafts(current, next) : next;
    }
    if (taken.drafts.length > 0) setSigned(current);
    if (taken.keys.length > 0) setKeys(taken.keys);
    setNotes(remarks);
  };
  useDrop(take);

  /** Until somebody has signed, other keys of the same organisations can be asked. */
  const preferring = (wanted: readonly string[]) => {
    const replaced = (prepared.value?.signers ?? []).filter(({ others }) =>
      others.some(({ key }) => wanted.includes(key)),
    );
    const rest = [...preferred].filter((key) => !replaced.some((signer) => signer.key === key));
    return new Set([...rest, ...wanted]);
  };
  const askInstead = async (wanted: readonly string[]) => {
    if (!wish || file || signed) return undefined;
    const next = preferring(wanted);
    const other = await prepare(wish, next, new AbortController().signal).catch(() => undefined);
    if (other) setPreferred(next);
    return other?.draft;
  };
  return (
    <div class="draft">
      {notes.map((note) => (
        <p key={note} class="draft-note" role="alert">
          {note}
        </p>
      ))}
      {wish || file ? (
        <Answer of={prepared} isPart>
          {(value) =>
            value &&
            draft && (
              <Signing
                prepared={value}
                draft={draft}
                isHere={isHere}
                keys={keys}
                take={take}
                prefer={(key) => setPreferred(preferring([key]))}
                askInstead={askInstead}
                again={prepared.again}
                onSigned={(next) => {
                  setSigned(next);
                  setKeys([]); // no page keeps them
                }}
                onSend={onSend}
              />
            )
          }
        </Answer>
      ) : (
        <DraftChoice take={take} />
      )}
    </div>
  );
}
