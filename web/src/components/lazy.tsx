import type { ComponentType } from "preact";
import { ApiProblem, problemOf } from "../api.ts";
import { useLoaded } from "../loaded.ts";
import { Answer } from "./Answer.tsx";

/** Reports a failed import() like any other failed request. */
export const imported = <Module,>(loading: Promise<Module>) =>
  loading.catch((fault) => Promise.reject(new ApiProblem(problemOf(fault))));

/** A component whose code is loaded when it is first rendered. */
export function lazy<Props extends object>(load: () => Promise<{ default: ComponentType<Props> }>) {
  return (props: Props) => (
    <Answer of={useLoaded(() => imported(load()), [])} isPart>
      {({ default: Component }) => <Component {...props} />}
    </Answer>
  );
}
