// Who signed what, and what the ledger made of it.
import { toHex } from "../crypto/bytes.ts";
import { recordTypes } from "../generated/messages.ts";
import type { ReceiptFacts } from "../proof/receipt.ts";
import { type DocumentLanguage, word } from "../values/words.ts";
import type { Beside } from "./beside.ts";
import { currencyNamed, rowsOf, viewOf } from "./rows.ts";
import { about, currencyOf, effectValues } from "./subject_sheet.ts";
import { minuteText, type Values } from "./texts.ts";

/** Subjects by which the ledger keeps its own order. */
const bookkeeping = /^(?:replay|unique|serial|open_items)\//;

export function recordValues(facts: ReceiptFacts, beside: Beside, language: DocumentLanguage): Values {
  const { record, body, outcome, effects, entry } = facts;
  const name = recordTypes.find(
    ({ type, version }) => type === record.type && version === record.version,
  )?.name;
  const view = viewOf(body);
  const subjects = effects.flatMap(({ subject }) => (subject === undefined ? [] : [subject]));
  const currency = currencyNamed(view) || (subjects.map(currencyOf).find((one) => one !== "") ?? "");
  const changes = effects.flatMap(({ subject, effect }) =>
    subject === undefined || !effect || bookkeeping.test(subject)
      ? []
      : [{ ...about(subject, beside, language), ...effectValues(effect, currency, beside, language) }],
  );
  const keys = [record.author, ...record.signers];
  const isAccepted = outcome.number === 0;
  const reason = word(language, "outcomes", outcome.name);
  const withheld = effects.length - subjects.length;
  return {
    signers: keys.map((key, at) => ({ ...beside.signer(key), more: at + 1 < keys.length })),
    what: word(language, "records", name ?? "unknown"),
    accepted: isAccepted,
    outcome: outcome.name,
    ...(!isAccepted && reason && { reason }),
    record: toHex(entry.record_id),
    signed: minuteText(record.created_at_ms),
    rows: rowsOf(view, currency, beside, language),
    has_changes: changes.length > 0,
    changes,
    // Of a refused record no more is withheld than that its id is spent.
    ...(withheld > 0 && isAccepted && { withheld: String(withheld) }),
  };
}
