import { LedgerError, NodeProblem } from "circula";
import type { ComponentChildren } from "preact";
import { ApiProblem } from "../api.ts";
import { Banner } from "../components/Banner.tsx";
import { Cause } from "../components/errors/Cause.tsx";
import { reportOf } from "../components/errors/explain.ts";
import { Problem } from "../components/Problem.tsx";
import { UserText } from "../components/UserText.tsx";
import { wordFor } from "../ledger/words.ts";
import { words } from "./words.ts";

export type HostFault = LedgerError | ApiProblem;

/** Rethrows an error that is a fault of the page. */
export function asHostFault(fault: unknown): HostFault {
  if (fault instanceof LedgerError || fault instanceof ApiProblem) return fault;
  throw fault;
}

/** A refusal by the host, or a fault that the SDK has found in the files or the responses. */
export function HostProblem({ fault, actions }: { fault: HostFault; actions?: ComponentChildren }) {
  const say = words();
  if (fault instanceof ApiProblem) return <Problem problem={fault.problem} />;
  if (fault instanceof NodeProblem || !Object.hasOwn(say.faults, fault.code))
    return (
      <Banner tone="down" title={say.refused} actions={actions}>
        <Cause of={reportOf(fault)} />
      </Banner>
    );
  return (
    <Banner tone="down" title={fault.field && <UserText text={fault.field} />} actions={actions}>
      {wordFor(say.faults, fault.code)}
    </Banner>
  );
}
