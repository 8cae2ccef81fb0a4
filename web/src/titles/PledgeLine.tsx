import { share } from "../amount.ts";
import { Organisation } from "../ledger/NameLinks.tsx";
import type { PledgedShare } from "../ledger/pledged.ts";
import { words as ledgerWords, wordFor } from "../ledger/words.ts";
import { words } from "./words.ts";

export function PledgeLine({ of: { holder, ppm, right, lender } }: { of: PledgedShare }) {
  return (
    <div>
      {words().pledgedTo(
        <Organisation oid={holder} />,
        share(ppm),
        wordFor(ledgerWords().rights, right),
        <Organisation oid={lender} />,
      )}
    </div>
  );
}
