import { to } from "../../address.ts";
import { count } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { Figure, Figures } from "../../components/Figure.tsx";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { UserText } from "../../components/UserText.tsx";
import { words } from "../../deals/list_words.ts";
import { loadActiveLicences, loadRecentPurchases } from "../../deals/lists.ts";
import { OrderTable } from "../../deals/tables.tsx";
import { FundsFigures } from "../../funds/FundsFigures.tsx";
import { words as balanceWords } from "../../funds/words.ts";
import { FirstSteps } from "../../joining/FirstSteps.tsx";
import { useLoaded } from "../../loaded.ts";
import { ToDoTable } from "../../tasks/ToDo.tsx";
import { useToDo } from "../../tasks/to_do.tsx";

const recentRows = 3;

export default membersOnly(function BuyerHome({ who }) {
  const toDo = useToDo(who);
  const loaded = useLoaded(
    (signal) => Promise.all([loadRecentPurchases(who.oid, recentRows, signal), loadActiveLicences(signal)]),
    [who.oid],
  );
  // The parts appear together, so that none pushes another down under the reader's finger.
  const isSettled = [loaded, toDo].every(({ value, problem }) => value ?? problem);
  const recent = isSettled && loaded.value?.[0].recent;
  const say = words();
  return (
    <>
      <PageHeader
        title={<UserText text={who.name} />}
        actions={[
          <Button href={to("balance", { add: "1" })}>{balanceWords().addFunds}</Button>,
          <Button kind="primary" href={to("catalogue")}>
            {say.browse}
          </Button>,
        ]}
      />
      <FirstSteps who={who} />
      <Answer of={isSettled ? loaded : { ...loaded, value: undefined }} isPart>
        {([{ inProgress }, { active }]) => (
          <Figures>
            <Figure
              label={say.inProgress}
              value={count(inProgress.length)}
              href={to("orders", { tab: "purchases", only: "current" })}
            />
            <Figure label={say.activeLicences} value={count(active)} href={to("purchases")} />
            <FundsFigures oid={who.oid} />
          </Figures>
        )}
      </Answer>
      {isSettled && <ToDoTable who={who} of={toDo} />}
      {recent && (
        <OrderTable
          caption={say.recentOrders}
          rows={recent}
          reader={who.oid}
          actions={<Button href={to("orders", { tab: "purchases" })}>{say.allOrders}</Button>}
        />
      )}
    </>
  );
});
