import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { ApiProblem, ask } from "../api.ts";
import type { NodesAnswer } from "../api_types.ts";
import { Answer } from "../components/Answer.tsx";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import type { Loaded } from "../loaded.ts";
import { ExchangeContact } from "../portal/Operator.tsx";
import { words } from "./words.ts";

const stalled = "E_FINALITY_STALLED";
const retryMs = 5000;

/** Fails at once during an outage, when each request for a proof would time out. */
export async function requireRunning(signal: AbortSignal): Promise<void> {
  const health = await ask<NodesAnswer>("/v1/nodes", { signal }).catch(() => undefined);
  const state = health?.summary.state;
  if (state === "stopped" || state === "not_final")
    throw new ApiProblem({ code: stalled, status: 503, title: words().paused });
}

interface Props<Value> {
  readonly of: Loaded<Value>;
  readonly children: (value: Value) => ComponentChildren;
}

/** Renders a loaded review. During an outage, it shows a notice instead and retries. */
export function WhenRunning<Value>({ of, children }: Props<Value>) {
  const say = words();
  const isPaused = of.problem?.code === stalled;
  useEffect(() => {
    const timer = isPaused ? setTimeout(of.again, retryMs) : undefined;
    return () => clearTimeout(timer);
  }, [of.problem]);
  return isPaused ? (
    <Banner tone="warning" title={say.paused} actions={<Button onClick={of.again}>{say.recheck}</Button>}>
      <p>{say.pausedWhy}</p>
      <ExchangeContact />
    </Banner>
  ) : (
    <Answer of={of} isPart>
      {children}
    </Answer>
  );
}
