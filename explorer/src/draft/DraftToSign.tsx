import { importFailed } from "../api.ts";
import { Answer } from "../components/Answer.tsx";
import { useLoaded } from "../loaded.ts";
import type { DraftProps } from "./new_record.ts";

const load = () => import("./DraftFlow.tsx").catch(importFailed);

/** The review, the signature and the result. It keeps its first `records`; change its `key` to replace them. */
export function DraftToSign(props: DraftProps) {
  return (
    <Answer of={useLoaded(load, [])} isPart>
      {({ DraftFlow }) => <DraftFlow {...props} />}
    </Answer>
  );
}
