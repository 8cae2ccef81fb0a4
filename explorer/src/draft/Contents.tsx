import { fetchNameProofs, type LedgerRecord, recordSentence, toHex } from "circula";
import { thisNode } from "../api.ts";
import { language } from "../language.ts";
import { Fields } from "../ledger/Fields.tsx";
import { useLoaded } from "../loaded.ts";
import { words } from "./words.ts";

/** The field list shows the ids that are signed. */
const noNames = { nameOf: () => undefined };

/** The summary and all fields of each record, decoded from its bytes. */
export function Contents({ records }: { records: readonly LedgerRecord[] }) {
  const say = words();
  const reported = useLoaded((signal) => fetchNameProofs(thisNode(signal), records), [records]).value;
  // One notice marks all names as unverified, since the node also serves this page.
  const state = (subject: string) => {
    const fields = reported?.get(subject)?.fields;
    return fields && { fields };
  };
  return (
    <>
      {records.map((record) => {
        const { id, name, bodyType, body, fields } = record;
        const sentence = recordSentence(record, { state, language: language() });
        return (
          <section key={toHex(id)} class="draft-record">
            {sentence && <p class="problem-sentence">{sentence}</p>}
            {bodyType && body ? (
              <details open>
                <summary>{say.everyField}</summary>
                <Fields type={bodyType} fields={body} names={noNames} />
              </details>
            ) : (
              <p role="alert">{say.unreadable(name ?? String(fields.type))}</p>
            )}
          </section>
        );
      })}
      <p class="quiet">{say.namesUnverified}</p>
    </>
  );
}
