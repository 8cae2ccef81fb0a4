import type { ComponentChildren } from "preact";
import { useErrorBoundary } from "preact/hooks";
import { BareShell } from "../components/BareShell.tsx";
import { Problem } from "../components/Problem.tsx";
import { unexpectedProblem } from "../loaded.ts";

/** Replaces a page that cannot be rendered, as after a malformed response, so that no part of it looks verified. */
export function ErrorBoundary({ children }: { children: ComponentChildren }) {
  const [fault] = useErrorBoundary();
  if (!fault) return children;
  return (
    <BareShell>
      <Problem problem={unexpectedProblem(fault)} again={() => location.reload()} isWholePage />
    </BareShell>
  );
}
