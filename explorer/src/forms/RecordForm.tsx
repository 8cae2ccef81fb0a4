import { Answer } from "../components/Answer.tsx";
import { imported } from "../components/lazy.tsx";
import { useLoaded } from "../loaded.ts";
import type { RecordFormProps } from "./FormFlow.tsx";

const load = () => imported(import("./FormFlow.tsx"));

/** The form for any kind of record, followed by its review. Its code is loaded on demand. */
export function RecordForm(props: RecordFormProps) {
  return (
    <Answer of={useLoaded(load, [])} isPart>
      {({ FormFlow }) => <FormFlow key={props.kind} {...props} />}
    </Answer>
  );
}
