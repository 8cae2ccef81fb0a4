import { money, share } from "../amount.ts";
import { Table } from "../components/Table.tsx";
import { dayColumn, linkedColumn, organisationColumn } from "../ledger/columns.tsx";
import { TitleName } from "../ledger/NameLinks.tsx";
import { SeizureStatus, seizureStage } from "../ledger/SeizureStatus.tsx";
import { objectAddress } from "../ledger/subject_address.ts";
import { words as ledgerWords, wordFor } from "../ledger/words.ts";
import { lastValid } from "../time.ts";
import { words } from "./order_words.ts";
import { isActive, type Order, type Seizure } from "./orders.ts";

export default function Seizures({ of, orders }: { of: readonly Seizure[]; orders: readonly Order[] }) {
  const say = words();
  const property = ({ fields }: Seizure) => {
    const { reg_order, right, ppm = 0, amount_minor = "0", currency = "" } = fields.seize;
    const title = orders.find(({ id }) => id === reg_order)?.fields.freeze.subject;
    return title ? (
      <>
        <TitleName id={title} />
        <div>
          {share(ppm)} · {wordFor(ledgerWords().rights, right)}
        </div>
      </>
    ) : (
      money(amount_minor, currency)
    );
  };
  const status = ({ fields }: Seizure) => {
    const isLifted = orders.some((order) => order.id === fields.seize.reg_order && !isActive(order));
    return (
      <div>
        <SeizureStatus of={fields} />
        {seizureStage(fields) === "announced" && (
          <div class="quiet">
            {isLifted ? say.willStop : say.noticeThrough(lastValid(fields.notice_ends_s))}
          </div>
        )}
      </div>
    );
  };
  return (
    <Table<Seizure>
      caption={say.seizures}
      rows={of}
      columns={[
        linkedColumn(
          dayColumn(
            say.date,
            ({ fields }) => (Number(fields.seized_at_s) || Number(fields.notice_from_s)) * 1000,
          ),
          ({ subject }) => objectAddress(subject),
        ),
        { title: say.property, show: property },
        organisationColumn(say.owner, ({ fields }) => fields.seize.from),
        organisationColumn(say.custodian, ({ fields }) => fields.seize.to),
        { title: say.status, show: status },
      ]}
    />
  );
}
