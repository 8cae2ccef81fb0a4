import { useState } from "preact/hooks";
import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { Option } from "../../components/Form.tsx";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { RecordForm } from "../../forms/RecordForm.tsx";
import { isRegulator } from "../../ledger/access.ts";
import { allDerived } from "../../ledger/derived.ts";
import { TitleName } from "../../ledger/NameLinks.tsx";
import { titleSubject } from "../../ledger/names.ts";
import { readSubject } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import { OrderFacts } from "../../oversight/OrderTable.tsx";
import { words } from "../../oversight/order_words.ts";
import { loadOrder } from "../../oversight/orders.ts";
import { namingData, sharedData } from "./all_titles.ts";
import { DerivedTitles } from "./DerivedTitles.tsx";

/** "#/freeze/TITLE[/recall]" freezes or recalls a title. "#/freeze/ORDER[/seize]" lifts an order or seizes under it. */
export default membersOnly(({ path: [id, action], who }) => {
  const say = words();
  if (!isRegulator(who)) return <PageHeader title={say.regulatorsOnly} actions={<Onward />} />;
  if (!id)
    return <PageHeader title={say.freeze} actions={<Button href={to("titles")}>{say.chooseTitle}</Button>} />;
  return id.startsWith("ro-") ? (
    <OrderForm id={id} by={who.oid} kind={action === "seize" ? action : "unfreeze"} />
  ) : (
    <FreezeForm id={id} by={who.oid} kind={action === "recall" ? action : "freeze"} />
  );
});

interface Props {
  readonly id: string;
  readonly by: string;
}

function FreezeForm({ id, by, kind }: Props & { kind: "freeze" | "recall" }) {
  const say = words();
  const title = useLoaded((signal) => readSubject<object>(titleSubject(id), signal), [id]);
  const derivedIds = useLoaded((signal) => allDerived(id, signal), [id]).value;
  const derived = derivedIds?.length;
  const shared = useLoaded(
    async (signal) => ({ data: kind === "freeze" ? await sharedData(id, by, signal) : undefined }),
    [id],
  ).value;
  const [isNarrowed, setNarrowed] = useState(false);
  const data = isNarrowed ? undefined : shared?.data;
  const counted = derived ? say.derived(String(derived)) : "";
  const hints = {
    [`${kind}.with_products`]: derived === 0 ? say.noDerived : counted + say.stayOnSale,
    [`${kind}.document`]: say.required,
  };
  const labels = {
    [`${kind}.with_products`]: kind === "recall" ? say.recallProducts : say.includeProducts,
    [`${kind}.reason`]: say.reason,
    [`${kind}.document`]: say.document,
  };
  return (
    <Answer of={title}>
      {({ id }) => (
        <>
          <PageHeader title={say[kind]}>{say[`${kind}Effect`]}</PageHeader>
          {shared?.data && (
            <Option checked={!isNarrowed} onChange={(isOn) => setNarrowed(!isOn)}>
              {say.includeTitles}
            </Option>
          )}
          <RecordForm
            kind={kind}
            by={by}
            title={<TitleName id={id} />}
            fixed={{ [`${kind}.subject`]: id }}
            initial={{ "freeze.with_products": true }}
            transform={(record) => [data ? namingData(record, data) : record]}
            only={Object.keys(labels)}
            labels={labels}
            hints={hints}
            actions={<Button href={to("title", id)}>{say.cancel}</Button>}
            onward={<Onward title={id} />}
          />
          {derivedIds?.[0] && <DerivedTitles ids={derivedIds} />}
        </>
      )}
    </Answer>
  );
}

function OrderForm({ id, by, kind }: Props & { kind: "unfreeze" | "seize" }) {
  const say = words();
  return (
    <Answer of={useLoaded((signal) => loadOrder(id, signal), [id])}>
      {(order) => {
        const { subject } = order.fields.freeze;
        const property = subject ? "seize.right" : "seize.amount_minor";
        const form =
          kind === "seize"
            ? {
                only: [
                  "seize.from",
                  property,
                  "seize.ppm",
                  "seize.exchange",
                  "seize.currency",
                  "seize.to",
                  "seize.document",
                ],
                required: [property],
                labels: { "seize.document": say.document },
              }
            : { labels: { "unfreeze.reason": say.liftReason } };
        const [title, effect] =
          kind === "seize"
            ? [say.seize, say.seizeEffect]
            : order.recall
              ? [say.liftRecall, say.liftEffect]
              : [say.lift];
        return (
          <>
            <PageHeader
              title={title}
              context={<a href={to("regulatory-orders")}>{say.pages["regulatory-orders"]}</a>}
            >
              {effect}
            </PageHeader>
            <div class="narrow">
              <OrderFacts of={order} />
            </div>
            <RecordForm
              {...form}
              kind={kind}
              by={by}
              fixed={{ [`${kind}.reg_order`]: order.id }}
              actions={<Button href={returnAddress(subject)}>{say.cancel}</Button>}
              onward={<Onward title={subject} />}
            />
          </>
        );
      }}
    </Answer>
  );
}

const returnAddress = (title: string | undefined) => (title ? to("title", title) : to("regulatory-orders"));

function Onward({ title }: { title?: string | undefined }) {
  return (
    <Button href={returnAddress(title)}>
      {title ? words().viewTitle : words().pages["regulatory-orders"]}
    </Button>
  );
}
