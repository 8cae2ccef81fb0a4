import { Answer } from "../../components/Answer.tsx";
import { seizureStage } from "../../ledger/SeizureStatus.tsx";
import { useLoaded } from "../../loaded.ts";
import { loadOrder, loadSeizures } from "../../oversight/orders.ts";
import Seizures from "../../oversight/Seizures.tsx";

async function load(ids: readonly string[], signal: AbortSignal) {
  const orders = await Promise.all(ids.map((id) => loadOrder(id, signal)));
  const all = await Promise.all(orders.map((order) => loadSeizures(order, signal)));
  return { orders, seizures: all.flat().filter(({ fields }) => seizureStage(fields) !== "seized") };
}

/** The pending and stopped seizures under these freezes. No subject of the title lists them, so they have no proof. */
export default function UnexecutedSeizures({ freezes }: { freezes: readonly string[] }) {
  return (
    <Answer of={useLoaded((signal) => load(freezes, signal), [freezes.join()])} isPart>
      {({ orders, seizures }) => seizures.length > 0 && <Seizures of={seizures} orders={orders} />}
    </Answer>
  );
}
