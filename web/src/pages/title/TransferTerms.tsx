import { to } from "../../address.ts";
import { money } from "../../amount.ts";
import { ask } from "../../api.ts";
import { Organisations } from "../../ledger/NameLinks.tsx";
import { readSubject } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import { Receipt } from "../../proof/Receipt.tsx";
import { words } from "./words.ts";

interface Transfer {
  readonly contract?: string;
  readonly price_minor?: string;
  readonly currency?: string;
}

interface MoveRecord {
  readonly author: { readonly oid?: string };
  readonly signers: readonly { readonly oid?: string }[];
  readonly body: { readonly transfer?: Transfer; readonly answer?: { readonly title_request: string } };
}

interface KnownDeal {
  readonly transfer: Transfer;
  readonly signed: readonly string[];
}

/** The price, contract and signers of a transfer, if the reader may see its record. */
export function TransferTerms({ record }: { record: string }) {
  const { value: deal } = useLoaded((signal) => readDeal(record, signal), [record]);
  if (!deal) return null;
  const say = words();
  const { contract, price_minor, currency } = deal.transfer;
  const price = price_minor && currency && money(price_minor, currency);

  return (
    <>
      <div>
        {price} {contract && <a href={to("deal", contract)}>{say.viewContract}</a>}
      </div>
      <div class="quiet">
        {say.signedBy} <Organisations of={deal.signed} />
      </div>
      <Receipt id={record} />
    </>
  );
}

async function readDeal(record: string, signal: AbortSignal): Promise<KnownDeal> {
  const { author, signers, body } = await ask<MoveRecord>(`/v1/records/${record}`, { signal });
  const signed = [...new Set([author, ...signers].flatMap(({ oid }) => oid ?? []))];
  const { transfer = {}, answer } = body;
  if (!answer) return { transfer, signed };
  // The registrar's answer makes a move count that the parties had agreed before.
  const key = `title_request/${answer.title_request}`;
  const { fields } = await readSubject<{ transfer?: Transfer; by: string }>(key, signal);
  return { transfer: fields.transfer ?? {}, signed: [fields.by, ...signed] };
}
