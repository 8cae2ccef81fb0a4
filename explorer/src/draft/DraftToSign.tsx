import { Answer } from "../components/Answer.tsx";
import { imported } from "../components/lazy.tsx";
import { useLoaded } from "../loaded.ts";
import type { DraftProps } from "./new_record.ts";

const load = () => imported(import("./DraftFlow.tsx"));

/** The review, the signature and the result. It keeps its first `records`; change its `key` to replace them. */
export function DraftToSign(props: DraftProps) {
  return (
    <Answer of={useLoaded(load, [])} isPart>
      {({ DraftFlow }) => <DraftFlow {...props} />}
    </Answer>
  );
}
