import { type Draft, signersOf } from "circula";
import { Id } from "../components/Id.tsx";
import { Table } from "../components/Table.tsx";
import { Organisation } from "../ledger/NameLinks.tsx";
import { wordFor } from "../ledger/words.ts";
import type { Prepared } from "./prepare.ts";
import { words } from "./words.ts";

interface Props {
  readonly prepared: Prepared;
  readonly draft: Draft;
  readonly prefer: (key: string) => void;
}

/** Whose signatures there are and which are missing. Until somebody has signed, another key can be asked. */
export function Signers({ prepared, draft, prefer }: Props) {
  const say = words();
  const isUnsigned = draft.signatures.size === 0;
  const rows = signersOf(draft).map(
    (key) =>
      prepared.signers.find((signer) => signer.key === key) ?? {
        key,
        oid: "",
        usage: "",
        others: [],
      },
  );
  return (
    <Table
      caption={say.whoSigns}
      rows={rows}
      columns={[
        { title: say.organisation, show: ({ oid }) => (oid ? <Organisation oid={oid} /> : "—") },
        {
          title: say.key,
          show: ({ key, usage, others }) => (
            <>
              {usage && wordFor(say.usages, usage)} <Id value={key} />
              {isUnsigned && others.length > 0 && (
                <select
                  aria-label={say.otherKey}
                  value=""
                  onChange={({ currentTarget }) => prefer(currentTarget.value)}
                >
                  <option value="">{say.otherKey}</option>
                  {others.map((other) => (
                    <option key={other.key} value={other.key}>
                      {wordFor(say.usages, other.usage)} {other.key.slice(0, 10)}…
                    </option>
                  ))}
                </select>
              )}
            </>
          ),
        },
        {
          title: say.signature,
          show: ({ key }) => (draft.signatures.has(key) ? `✓ ${say.signed}` : say.missing),
        },
      ]}
    />
  );
}
