import type { ComponentChildren } from "preact";
import { moment } from "../../time.ts";
import { PolicyTable } from "./PolicyTable.tsx";
import type { Policy } from "./policy.ts";
import { words } from "./words.ts";

interface Props {
  /** The result of policyAt(), or the fields of a task. */
  readonly of: Policy;
  readonly change?: ComponentChildren;
  readonly cancel?: ComponentChildren;
}

/** The current policy, and the pending one if there is any. */
export function Policies({ of: { current, pending, pending_from_s }, change, cancel }: Props) {
  const say = words();
  return (
    <>
      <PolicyTable caption={say.currentPolicy} terms={current} actions={change} />
      {pending && (
        <PolicyTable
          caption={say.pendingPolicy(moment(`${pending_from_s}000`))}
          terms={pending}
          actions={cancel}
        />
      )}
    </>
  );
}
