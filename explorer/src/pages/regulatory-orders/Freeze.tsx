import { to } from "../../address.ts";
import { ask } from "../../api.ts";
import type { Subject } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Section } from "../../components/Layout.tsx";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { UserText } from "../../components/UserText.tsx";
import { RecordForm } from "../../forms/RecordForm.tsx";
import { isRegulator } from "../../ledger/access.ts";
import { Organisation, TitleName } from "../../ledger/NameLinks.tsx";
import { titleSubject } from "../../ledger/names.ts";
import { useLoaded } from "../../loaded.ts";
import { itemsMax } from "../case/load_each.ts";
import { countDerived } from "../title/derived.ts";
import { Target } from "./OrderTable.tsx";
import type { Order } from "./orders.ts";
import { words } from "./words.ts";

/** Freezes the title in the address, or lifts the regulatory order in it. */
export default membersOnly(({ path: [id], who }) => {
  const say = words();
  if (!isRegulator(who)) return <PageHeader title={say.regulatorsOnly} actions={<Onward />} />;
  if (!id)
    return <PageHeader title={say.freeze} actions={<Button href={to("titles")}>{say.chooseTitle}</Button>} />;
  return id.startsWith("ro-") ? <LiftForm id={id} by={who.oid} /> : <FreezeForm id={id} by={who.oid} />;
});

interface Props {
  readonly id: string;
  readonly by: string;
}

function FreezeForm({ id, by }: Props) {
  const say = words();
  const title = useLoaded(
    (signal) => ask<Subject<object>>(`/v1/subjects/${titleSubject(id)}`, { signal }),
    [id],
  );
  const derived = useLoaded((signal) => countDerived(id, signal), [id]).value;
  const counted = derived ? say.derived(derived > itemsMax ? `${itemsMax}+` : String(derived)) : "";
  const hints = {
    "freeze.with_products": derived === 0 ? say.noDerived : counted + say.stayOnSale,
    "freeze.document": say.required,
  };
  const labels = {
    "freeze.with_products": say.includeProducts,
    "freeze.reason": say.reason,
    "freeze.document": say.document,
  };
  return (
    <Answer of={title}>
      {({ id }) => (
        <>
          <PageHeader title={say.freeze}>{say.freezeEffect}</PageHeader>
          <RecordForm
            kind="freeze"
            by={by}
            title={<TitleName id={id} />}
            fixed={{ "freeze.subject": id }}
            only={Object.keys(labels)}
            labels={labels}
            hints={hints}
            actions={<Button href={to("title", id)}>{say.cancel}</Button>}
            onward={<Onward title={id} />}
          />
        </>
      )}
    </Answer>
  );
}

function LiftForm({ id, by }: Props) {
  const say = words();
  const loaded = useLoaded((signal) => ask<Order>(`/v1/subjects/reg_order/${id}`, { signal }), [id]);
  return (
    <Answer of={loaded}>
      {(order) => (
        <>
          <PageHeader title={say.lift} context={<a href={to("regulatory-orders")}>{say.title}</a>} />
          <div class="narrow">
            <Section>
              <Facts
                rows={[
                  [say.target, <Target of={order} />],
                  [say.regulator, <Organisation oid={order.fields.regulator} />],
                  [say.reason, <UserText text={order.fields.freeze.reason ?? ""} />],
                ]}
              />
            </Section>
          </div>
          <RecordForm
            kind="unfreeze"
            by={by}
            fixed={{ "unfreeze.reg_order": order.id }}
            labels={{ "unfreeze.reason": say.liftReason }}
            actions={<Button href={returnAddress(order.fields.freeze.subject)}>{say.cancel}</Button>}
            onward={<Onward title={order.fields.freeze.subject} />}
          />
        </>
      )}
    </Answer>
  );
}

const returnAddress = (title: string | undefined) => (title ? to("title", title) : to("regulatory-orders"));

function Onward({ title }: { title?: string | undefined }) {
  return <Button href={returnAddress(title)}>{title ? words().viewTitle : words().title}</Button>;
}
