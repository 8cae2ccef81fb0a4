import { useState } from "preact/hooks";
import { to } from "../../address.ts";
import { count } from "../../amount.ts";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { Figure, Figures } from "../../components/Figure.tsx";
import { FilterBar, Select } from "../../components/FilterBar.tsx";
import { Table } from "../../components/Table.tsx";
import { daysWaited } from "../../ledger/deal/Wait.tsx";
import { words as dealWords } from "../../ledger/deal/words.ts";
import { actionName, stepName, taskColumns, tasksCsv } from "../../tasks/columns.tsx";
import {
  addressOf,
  awaitsInvoice,
  batchAddress,
  canBatch,
  itemKey,
  maxBatch,
  oldestFirst,
  queueOf,
  type Task,
} from "../../tasks/task.ts";
import type { ToDoQueue } from "../../tasks/to_do.tsx";
import { words } from "../../tasks/words.ts";
import { dayMs } from "../../time.ts";

const weekMs = 7 * dayMs;

interface Props {
  readonly queue: ToDoQueue;
  readonly reader: string;
  readonly filter: string;
}

export function TaskList({ queue: { tasks, toDo, nowMs }, reader, filter }: Props) {
  const say = words();
  const optional = tasks.filter(({ next, approval }) => next.optional && !approval);
  const dueSoon = toDo.filter(({ next }) => !next.overdue && Number(next.due_ms) <= nowMs + weekMs);
  const sorted = toDo.toSorted(oldestFirst);
  const actions = [...new Set(sorted.map(queueOf))];
  const current = actions.includes(filter) ? filter : "";
  const withAction = (action: string) => sorted.filter((task) => !action || queueOf(task) === action);
  const options = ["", ...actions].map((action) => {
    const [oldest, ...rest] = withAction(action);
    const age = oldest && dealWords().days(daysWaited(oldest.next, nowMs));
    return [
      action,
      action && age ? say.queue(actionName(action), rest.length + 1, age) : say.counted(say.all, toDo.length),
    ] as const;
  });
  // They would bury all other work.
  const changes = withAction("listing_changes");
  const isBundled = (task: Task) => !current && changes.length > 1 && changes.includes(task);
  const payouts = withAction("pay").filter(({ approval }) => !approval).length;
  const invoices = tasks.filter((task) => awaitsInvoice(task, reader)).length;
  const shortcut = (title: string, label: string, href: string) => (
    <Banner tone="pending" title={title} actions={<Button href={href}>{label}</Button>} />
  );
  const choose = (action: string) => location.assign(action ? to("tasks", { action }) : to("tasks"));
  return (
    <>
      <Figures>
        <Figure label={say.openTasks} value={count(toDo.length)} />
        <Figure label={say.overdue} value={count(toDo.filter(({ next }) => next.overdue).length)} />
        <Figure label={say.dueSoon} value={count(dueSoon.length)} />
      </Figures>
      {actions.length > 1 && (
        <FilterBar>
          <Select label={say.type} value={current} options={options} onChange={choose} />
        </FilterBar>
      )}
      {payouts > 0 && shortcut(say.toPay(payouts), say.paymentRun, to("payouts", "run"))}
      {invoices > 1 && shortcut(say.toInvoice(invoices), say.attachInvoices, to("tasks", "invoices"))}
      {changes.length > 1 && (!current || current === "listing_changes") && (
        <Banner
          tone="pending"
          title={options.find(([action]) => action === "listing_changes")?.[1]}
          actions={<Button href={to("tasks", "listing_changes")}>{actionName("listing_changes")}</Button>}
        />
      )}
      {(current || changes.length < 2 || changes.length < toDo.length) && (
        <SelectableTasks
          key={current}
          tasks={withAction(current).filter((task) => !isBundled(task))}
          nowMs={nowMs}
        />
      )}
      {optional.length > 0 && (
        <Table
          caption={say.optional}
          columns={taskColumns(optional, nowMs)}
          rows={optional}
          file="possible-tasks"
          csv={() => tasksCsv(optional)}
        />
      )}
    </>
  );
}

/** The first selected task determines the action of the batch. */
function SelectableTasks({ tasks, nowMs }: { tasks: readonly Task[]; nowMs: number }) {
  const say = words();
  const [addresses, setAddresses] = useState<readonly string[]>([]);
  const select = (chosen: readonly Task[]) => setAddresses(chosen.slice(0, maxBatch).map(addressOf));
  const selectable = tasks.filter(canBatch);
  const selected = selectable.filter((task) => addresses.includes(addressOf(task)));
  const action = selected[0]?.next.action;
  const eligible = selectable.filter(({ next }) => !action || next.action === action);
  const isUniform = new Set(eligible.map(({ next }) => next.action)).size === 1;
  const limit = Math.min(eligible.length, maxBatch);
  const hasBatch = new Set(selectable.map(({ next }) => next.action)).size < selectable.length;

  const [name, ...columns] = taskColumns(tasks, nowMs);
  const withCheckbox = (task: Task) => {
    const isSelected = selected.includes(task);
    return (
      <div class="option">
        <input
          type="checkbox"
          aria-label={say.select(tasks.indexOf(task) + 1, stepName(task))}
          checked={isSelected}
          disabled={!isSelected && (!eligible.includes(task) || selected.length === maxBatch)}
          onChange={() =>
            select(isSelected ? selected.filter((other) => other !== task) : [...selected, task])
          }
        />
        {name.show(task)}
      </div>
    );
  };
  const buttons = hasBatch && (
    <>
      {isUniform && selected.length < limit && (
        <Button onClick={() => select(eligible)}>
          {limit < eligible.length ? say.selectFirst(limit) : say.selectAll(limit)}
        </Button>
      )}
      {action && <Button onClick={() => select([])}>{say.clear}</Button>}
      {action && (
        <Button kind="primary" href={batchAddress(action, selected.map(itemKey))}>
          {say.process(selected.length)}
        </Button>
      )}
    </>
  );
  return (
    <>
      {hasBatch && (
        <p class="quiet">
          {say.batchHint(maxBatch)}
          {!isUniform && say.selectTypeHint}
        </p>
      )}
      <Table
        caption={say.oldestFirst}
        columns={[hasBatch ? { ...name, show: withCheckbox } : name, ...columns]}
        rows={tasks}
        rowKey={addressOf}
        file="tasks"
        csv={() => tasksCsv(tasks)}
        actions={buttons}
        empty={<EmptyState title={say.empty}>{say.emptyHint}</EmptyState>}
      />
    </>
  );
}
