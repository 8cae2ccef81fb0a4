import { CalendarCheck } from "lucide-preact";
import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { Figure, Figures } from "../../components/Figure.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { UserText } from "../../components/UserText.tsx";
import { useNodes, votersAvailable } from "../../ledger/all_nodes.ts";
import { useLoaded } from "../../loaded.ts";
import { day, month } from "../../time.ts";
import { Health } from "../nodes/Health.tsx";
import { ToDo } from "../tasks/ToDo.tsx";
import { BookFigures } from "./BookFigures.tsx";
import { exchangesOnly } from "./exchanges_only.tsx";
import { loadBooks } from "./load.ts";
import { words } from "./words.ts";

export default exchangesOnly(({ who }) => {
  const say = words();
  const loaded = useLoaded(
    (signal) => loadBooks({ exchange: who.oid, month: undefined, currency: "CNY" }, signal),
    [],
  );
  const books = loaded.value;
  const reconcile = (
    <Button kind="primary" icon={CalendarCheck} href={to("month")}>
      {books ? say.reconcile(month(books.month)) : say.title}
    </Button>
  );
  return (
    <>
      <PageHeader title={<UserText text={who.name} />} actions={reconcile}>
        {books && say.position(day(books.endMs - 1))}
      </PageHeader>
      <Figures>
        {books && <BookFigures books={books} />}
        <NodeFigure />
      </Figures>
      <Answer of={loaded} isPart>
        {() => null}
      </Answer>
      <ToDo who={who} />
    </>
  );
});

function NodeFigure() {
  const { value, problem } = useNodes();
  const health = problem ? undefined : value;
  const up = health ? votersAvailable(health.nodes) : "—";
  return (
    <Figure label={words().nodesUp} value={up} href={to("nodes")}>
      {health && <Health of={health} />}
    </Figure>
  );
}
