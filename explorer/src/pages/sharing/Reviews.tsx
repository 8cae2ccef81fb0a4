import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { useLoaded } from "../../loaded.ts";
import { loadQueue } from "../tasks/queue.ts";
import { SelectableTasks } from "../tasks/TaskList.tsx";
import { words } from "./words.ts";

/** The entries that a regulator must review. Selected ones share a signature. */
export default function Reviews({ oid }: { oid: string }) {
  const say = words();
  const browse = <Button href={to("catalogue", { tab: "entries" })}>{say.browse}</Button>;
  return (
    <Answer of={useLoaded((signal) => loadQueue(oid, signal), [oid])} isPart>
      {({ tasks }) => {
        const reviews = tasks.filter(({ next }) => next.action === "review_entry");
        return reviews.length > 0 ? (
          <SelectableTasks tasks={reviews} />
        ) : (
          <EmptyState title={say.noReviews} action={browse} />
        );
      }}
    </Answer>
  );
}
