import type { ComponentType } from "preact";
import { ApiProblem, problemOf } from "../api.ts";
import { useLoaded } from "../loaded.ts";
import { Answer } from "./Answer.tsx";

/** Reports a failed import() like any other failed request. */
export const imported = <Module,>(loading: Promise<Module>) =>
  loading.catch((fault) => Promise.reject(new ApiProblem(problemOf(fault))));

/** A component whose code is loaded when it is first rendered. `isQuiet` omits the indicator, for one that is usually empty. */
export function lazy<Props extends object>(
  load: () => Promise<{ default: ComponentType<Props> }>,
  { isQuiet = false } = {},
) {
  return (props: Props) => {
    const loaded = useLoaded(() => imported(load()), []);
    if (isQuiet && !loaded.value && !loaded.problem) return null;
    return (
      <Answer of={loaded} isPart>
        {({ default: Component }) => <Component {...props} />}
      </Answer>
    );
  };
}
