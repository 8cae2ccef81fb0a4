import { to } from "../../address.ts";
import { money } from "../../amount.ts";
import { Id } from "../../components/Id.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { Organisation, TitleName } from "../../ledger/NameLinks.tsx";
import { wordFor } from "../../ledger/words.ts";
import { isoDay, shortDay } from "../../time.ts";
import type { Agreement, Contract, Decision, OrganisationRecord } from "./load.ts";
import { words } from "./words.ts";

interface Props {
  readonly record: OrganisationRecord;
  readonly isSignedIn: boolean;
}

/** Contracts, agreements and decisions, as far as the one who looks may read them. */
export function Signed({ record: { oid, contracts, agreements, decisions }, isSignedIn }: Props) {
  const say = words();
  return (
    <section>
      <h2>{say.signed}</h2>
      <Table
        caption={say.contracts}
        columns={contractColumns()}
        rows={contracts}
        file={`contracts-${oid}`}
        empty={isSignedIn ? say.noContracts : say.contractsForParties}
      />
      <Table
        caption={say.agreements}
        columns={agreementColumns()}
        rows={agreements}
        file={`agreements-${oid}`}
        empty={say.noAgreements}
      />
      {decisions.length > 0 && (
        <Table
          caption={say.decisions}
          columns={decisionColumns()}
          rows={decisions}
          file={`decisions-${oid}`}
        />
      )}
    </section>
  );
}

const dayOf = (seconds: string) => shortDay(Number(seconds) * 1000);

function contractColumns(): Column<Contract>[] {
  const say = words();
  return [
    {
      title: say.product,
      show: ({ fields }) => <TitleName id={fields.product} />,
      csv: ({ fields }) => fields.product,
    },
    {
      title: say.between,
      show: ({ fields: { seller, buyer } }) => (
        <span>
          <Organisation oid={seller} /> → <Organisation oid={buyer} />
        </span>
      ),
      csv: ({ fields: { seller, buyer } }) => `${seller} → ${buyer}`,
    },
    {
      title: say.on,
      show: ({ fields }) => dayOf(fields.signed_at_s),
      csv: ({ fields }) => fields.signed_at ?? "",
    },
    {
      title: say.amount,
      figures: true,
      show: ({ id, fields }) => <a href={to("deal", id)}>{money(fields.total_minor, fields.currency)}</a>,
      csv: ({ fields }) => money(fields.total_minor, fields.currency),
    },
  ];
}

function agreementColumns(): Column<Agreement>[] {
  const say = words();
  return [
    { title: say.product, show: ({ product }) => <TitleName id={product} />, csv: ({ product }) => product },
    { title: say.from, show: ({ fromMs }) => shortDay(fromMs), csv: ({ fromMs }) => isoDay(fromMs) },
    {
      title: say.to,
      show: ({ toMs }) => (toMs ? shortDay(toMs - 1) : "—"),
      csv: ({ toMs }) => (toMs ? isoDay(toMs - 1) : ""),
    },
    { title: say.agreement, show: ({ id }) => <Id value={id} />, csv: ({ id }) => id },
  ];
}

function decisionColumns(): Column<Decision>[] {
  const say = words();
  return [
    { title: say.decision, show: ({ id }) => <Id value={id} />, csv: ({ id }) => id },
    {
      title: say.on,
      show: ({ fields }) => shortDay(fields.proposed_at_ms ?? 0),
      csv: ({ fields }) => fields.proposed_at ?? "",
    },
    {
      title: say.until,
      show: ({ fields }) => wordFor(say.decisionStates, fields.status),
      csv: ({ fields }) => fields.status ?? "",
    },
  ];
}
