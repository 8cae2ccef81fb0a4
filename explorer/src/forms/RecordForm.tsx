import { importFailed } from "../api.ts";
import { Answer } from "../components/Answer.tsx";
import { useLoaded } from "../loaded.ts";
import type { RecordFormProps } from "./FormFlow.tsx";

const load = () => import("./FormFlow.tsx").catch(importFailed);

/** The form for any kind of record, followed by its review. Its code is loaded on demand. */
export function RecordForm(props: RecordFormProps) {
  return (
    <Answer of={useLoaded(load, [])} isPart>
      {({ FormFlow }) => <FormFlow key={props.kind} {...props} />}
    </Answer>
  );
}
