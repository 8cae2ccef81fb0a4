import { ObjectActions } from "../../actions/ObjectActions.tsx";
import { to } from "../../address.ts";
import type { Who } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Documents } from "../../documents/Documents.tsx";
import { isRegulator } from "../../ledger/access.ts";
import { seizureStage } from "../../ledger/SeizureStatus.tsx";
import { loadRecipients } from "../../ledger/security/duties.ts";
import Recipients from "../../ledger/security/Recipients.tsx";
import { objectAddress } from "../../ledger/subject_address.ts";
import { useLoaded } from "../../loaded.ts";
import { OrderButtons, recallAction } from "../../oversight/buttons.tsx";
import { OrderFacts, OrderStatus } from "../../oversight/OrderTable.tsx";
import { words } from "../../oversight/order_words.ts";
import { isActive, loadOrder, loadSeizures } from "../../oversight/orders.ts";
import Seizures from "../../oversight/Seizures.tsx";
import { AllProofs } from "../../proof/AllProofs.tsx";
import { valueProof } from "../../proof/same.ts";

async function load(id: string, isSignedIn: boolean, signal: AbortSignal) {
  const order = await loadOrder(id, signal);
  const [seizures, recipients] = await Promise.all([
    loadSeizures(order, signal),
    isSignedIn && order.recall && isActive(order) ? loadRecipients(order.subject, signal) : undefined,
  ]);
  return { order, seizures, recipients };
}

/** One freeze or recall, with its erasures and seizures. */
export function OrderPage({ id, who }: { id: string; who: Who | undefined }) {
  const say = words();
  return (
    <Answer of={useLoaded((signal) => load(id, who !== undefined, signal), [id, who?.oid])}>
      {({ order, seizures, recipients }) => {
        const {
          recall,
          subject,
          fields: { freeze, regulator },
        } = order;
        const proven = [order, ...(recall ? [recall] : []), ...seizures];
        return (
          <>
            <PageHeader
              context={<a href={to("regulatory-orders")}>{say.pages["regulatory-orders"]}</a>}
              title={say.kinds[recall ? "recall" : "freeze"]}
              status={<OrderStatus of={order} />}
              proof={<AllProofs of={proven.map(valueProof)} covers={say.covers} />}
              actions={
                <>
                  <Button href={objectAddress(subject)}>{say.history}</Button>
                  <OrderButtons order={order} who={who} />
                  {isRegulator(who) && !recall && freeze.subject && (
                    <ObjectActions id={freeze.subject} by={who?.oid} main={[recallAction(freeze.subject)]} />
                  )}
                </>
              }
            />
            {isActive(order) && seizures.some(({ fields }) => seizureStage(fields) === "announced") && (
              <Banner
                tone="warning"
                title={say.announced}
                actions={
                  isRegulator(who) &&
                  who?.oid !== regulator && (
                    <Button href={freeze.subject ? to("freeze", freeze.subject) : to("new", "freeze")}>
                      {say.freezeAgain}
                    </Button>
                  )
                }
              >
                <p>{say.howToStop}</p>
              </Banner>
            )}
            <OrderFacts of={order} />
            <Documents of={proven.map((one) => one.subject)} />
            {seizures.length > 0 && <Seizures of={seizures} orders={[order]} />}
            {recipients && <Recipients of={recipients} reader={who?.oid} />}
          </>
        );
      }}
    </Answer>
  );
}
