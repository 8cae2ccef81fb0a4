// A phone may discard and reload a page while its user reads a mail or takes a photograph.

import { useLayoutEffect } from "preact/hooks";
import { orUndefined } from "../../or_undefined.ts";

const item = (form: string) => `circula-form ${form}`;

/** Keeps a form's state in this tab until the form closes. It must contain no password or key. */
export function useKeeping<State>(form: string, state: State): void {
  useLayoutEffect(() => {
    sessionStorage.setItem(item(form), JSON.stringify(state));
    return () => sessionStorage.removeItem(item(form));
  });
}

export const keptState = <State>(form: string): Partial<State> =>
  orUndefined(() => JSON.parse(sessionStorage[item(form)])) ?? {};
