import {
  type Draft,
  fingerprint,
  fromHex,
  Names,
  readKeyFile,
  recordLabel,
  recordSentence,
  signDraft,
  signersOf,
  toHex,
  verifyDraftProofs,
  writeDraft,
} from "circula";
import { useMemo, useState } from "preact/hooks";
import { Id } from "../components/Id.tsx";
import { downloadText } from "../download.ts";
import { language } from "../language.ts";
import { Fields } from "../ledger/Fields.tsx";
import { Named } from "../ledger/Named.tsx";
import { isLocked } from "../locked_key.ts";
import { moment } from "../time.ts";
import type { Given } from "./given.ts";
import { words } from "./words.ts";

interface Props {
  readonly draft: Draft;
  readonly given: Given;
}

/** Records on their way to all who must sign them: read here, signed here, and saved. */
export function DraftContent({ draft: first, given }: Props) {
  const [draft, setDraft] = useState(first);
  const say = words();
  const names = new Names();
  // The chain id is the hash of the genesis, so a matching genesis proves the founders' original names.
  if (given.founding && toHex(given.founding.chainId) === toHex(draft.chainId))
    names.addGenesis(given.founding.genesis);
  const policy = given.policy?.text;
  const proofs = useMemo(() => verifyDraftProofs(first, policy, language()), [first, policy, language()]);
  for (const facts of proofs.subjects.values()) names.add(facts);
  const state = (subject: string) => {
    const founder = subject.startsWith("org/") && names.nameOf(subject.slice("org/".length));
    return proofs.state(subject) ?? (founder ? { fields: { profile: { name: founder } } } : undefined);
  };
  const { records, edited } = draft;
  const [record] = records;
  const what =
    records.length === 1 && record?.name
      ? recordLabel(language(), record.name)
      : say.manyRecords(records.length);
  return (
    <article class="verdict">
      <h1>{say.asked(what)}</h1>
      <p class="quiet">{say.ledgerOf(fingerprint(draft.chainId))}</p>
      {edited.length > 0 && (
        <p class="proof-differs" role="alert">
          {say.edited(edited.slice(0, 5).join(", "))}
        </p>
      )}
      <p>{say.draftHow}</p>
      {proofs.notice && <p>{proofs.notice}</p>}
      {records.map((record) => {
        const { name, bodyType, body, fields } = record;
        const sentence = recordSentence(record, { state, language: language() });
        return (
          <section>
            {records.length > 1 && name && <h2>{recordLabel(language(), name)}</h2>}
            {sentence && <p class="problem-sentence">{sentence}</p>}
            {bodyType && body && <Fields type={bodyType} fields={body} names={names} />}
            <p>{say.validUntil(moment(fields.expires_at_ms))}</p>
          </section>
        );
      })}
      <Signatures draft={draft} names={names} />
      {records.every(({ body }) => body) ? (
        <Signing draft={draft} onSigned={setDraft} />
      ) : (
        <p class="proof-differs" role="alert">
          {say.unreadableRecord}
        </p>
      )}
    </article>
  );
}

function Signatures({ draft, names }: { draft: Draft; names: Names }) {
  const say = words();
  return (
    <>
      <h2>{say.signatures}</h2>
      <dl class="facts">
        {signersOf(draft).map((key) => {
          const owner = names.ownerOf(fromHex(key) ?? new Uint8Array());
          const oid = owner ?? draft.oids.get(key);
          return (
            <div key={key}>
              <dt>{draft.signatures.has(key) ? `✓ ${say.signed}` : say.missing}</dt>
              <dd>
                {oid && <Named id={oid} names={names} />} <Id value={key} />{" "}
                {oid && !owner && say.ownerUnverified}
              </dd>
            </div>
          );
        })}
      </dl>
    </>
  );
}

function Signing({ draft, onSigned }: { draft: Draft; onSigned: (draft: Draft) => void }) {
  const say = words();
  const [pem, setPem] = useState("");
  const [passphrase, setPassphrase] = useState("");
  const [state, setState] = useState<{ busy?: boolean; signed?: boolean; fault?: string }>({});
  const sign = async (event: Event) => {
    event.preventDefault();
    setState({ busy: true });
    try {
      const seed = await readKeyFile(pem, passphrase || undefined);
      onSigned(signDraft(draft, seed));
      seed.fill(0);
      setPem("");
      setPassphrase("");
      setState({ signed: true });
    } catch (fault) {
      setState({ fault: fault instanceof Error ? fault.message : String(fault) });
    }
  };
  return (
    <form class="signing" onSubmit={sign}>
      {state.signed && (
        <p role="status">
          {say.signedNow}{" "}
          <button
            type="button"
            onClick={() => downloadText("signed.draft.json", "application/json", writeDraft(draft))}
          >
            {say.saveDraft}
          </button>
        </p>
      )}
      <label class="file-field">
        <input
          type="file"
          onChange={async ({ currentTarget: { files } }) => setPem((await files?.[0]?.text()) ?? "")}
        />
        <span>{say.chooseKey}</span>
      </label>
      {isLocked(pem) && (
        <label>
          {say.passphrase}{" "}
          <input
            type="password"
            autocomplete="off"
            value={passphrase}
            onInput={({ currentTarget }) => setPassphrase(currentTarget.value)}
          />
        </label>
      )}
      {pem && (
        <button type="submit" class="primary" disabled={state.busy}>
          {state.busy ? say.signing : say.sign}
        </button>
      )}
      {state.fault && (
        <p role="alert" lang="en">
          {state.fault}
        </p>
      )}
    </form>
  );
}
