// An organisation's contracts, revenue agreements and proposals, as far as the reader has access.

import type { Shape } from "circula";
import { signInLink, to } from "../../address.ts";
import { money, moneyWithCode } from "../../amount.ts";
import type { RelatedSubject } from "../../api_types.ts";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { LoadedTable } from "../../components/Table.tsx";
import { codeColumn, dayColumn, titleColumn } from "../../ledger/columns.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { relatedPath, relatedTo, subjectsById } from "../../ledger/queries.ts";
import { statusColumn } from "../../ledger/Status.tsx";
import { useLoaded } from "../../loaded.ts";
import { listAt, useList } from "../../loaded_list.ts";
import { words } from "../../members/words.ts";
import { shortDay } from "../../time.ts";

const asContract = ({ id, fields }: RelatedSubject<Shape<"ContractState">>) => ({ ...fields, id });

export function Contracts({ oid, isSignedIn }: { oid: string; isSignedIn: boolean }) {
  const contracts = useList(listAt(relatedPath(`org/${oid}`, ["contract"]), asContract));
  const say = words();
  const signIn = !isSignedIn && <Button href={signInLink()}>{say.signIn}</Button>;
  return (
    <LoadedTable<ReturnType<typeof asContract>>
      of={contracts}
      caption={say.tabs.contracts}
      file={`contracts-${oid}`}
      empty={
        <EmptyState title={say.noContracts} action={signIn}>
          {say.contractsPrivate}
        </EmptyState>
      }
      columns={[
        titleColumn(say.product, (row) => row.product),
        {
          title: say.sellerToBuyer,
          show: (row) => [<Organisation oid={row.seller} />, " → ", <Organisation oid={row.buyer} />],
          csv: (row) => `${row.seller} → ${row.buyer}`,
        },
        {
          title: say.signed,
          show: (row) => shortDay(Number(row.signed_at_s) * 1000),
          csv: (row) => row.signed_at ?? "",
        },
        {
          title: say.amount,
          figures: true,
          show: (row) => <a href={to("deal", row.id)}>{money(row.total_minor, row.currency)}</a>,
          csv: (row) => moneyWithCode(row.total_minor, row.currency),
        },
      ]}
    />
  );
}

/** For each agreement, the dates of the newest version that names the organisation. */
async function loadAgreements(oid: string, signal: AbortSignal) {
  const newest = new Map<string, number>();
  for (const { id } of await relatedTo(`org/${oid}`, ["agreement", "terms"], signal)) {
    const [agreement = "", version = "0"] = id.split("/");
    newest.set(agreement, Math.max(Number(version), newest.get(agreement) ?? 0));
  }
  const agreements = await subjectsById<Shape<"AgreementState">>("agreement", newest.keys(), signal);
  return agreements.map(({ id, fields }) => {
    const { from_s = "0", to_s = "0" } = fields.versions[(newest.get(id) ?? 0) - 1] ?? {};
    return { id, product: fields.product, fromMs: Number(from_s) * 1000, toMs: Number(to_s) * 1000 };
  });
}

export function Agreements({ oid }: { oid: string }) {
  const agreements = useLoaded((signal) => loadAgreements(oid, signal), [oid]);
  const say = words();
  return (
    <LoadedTable<Awaited<ReturnType<typeof loadAgreements>>[number]>
      of={agreements}
      caption={say.revenueAgreements}
      file={`agreements-${oid}`}
      empty={say.noAgreements}
      columns={[
        titleColumn(say.product, (row) => row.product),
        dayColumn(say.from, (row) => row.fromMs),
        dayColumn(say.until, ({ toMs }) => (toMs ? toMs - 1 : undefined)),
        codeColumn(say.agreement, "id", (id) => <a href={to("object", "agreement", id)}>{say.view}</a>),
      ]}
    />
  );
}

type Proposal = Shape<"DecisionState"> | Shape<"ResolutionState">;

export function Proposals({ oid }: { oid: string }) {
  const proposals = useLoaded(
    (signal) => relatedTo<Proposal>(`org/${oid}`, ["decision", "resolution"], signal),
    [oid],
  );
  const say = words();
  return (
    <LoadedTable<RelatedSubject<Proposal>>
      of={proposals}
      caption={say.tabs.proposals}
      file={`decisions-${oid}`}
      empty={say.noProposals}
      columns={[
        {
          title: say.proposal,
          show: ({ kind, id }) => <a href={to("object", kind, id)}>{say.view}</a>,
          csv: ({ id }) => id,
        },
        {
          title: say.proposed,
          show: ({ fields }) => shortDay(fields.proposed_at_ms ?? 0),
          csv: ({ fields }) => fields.proposed_at ?? "",
        },
        statusColumn(({ fields }) => fields.status),
      ]}
    />
  );
}
