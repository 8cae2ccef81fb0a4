import { readRecord } from "circula";
import { fromBase64Url } from "circula/internal";
import { ask } from "../../../api.ts";
import { Answer } from "../../../components/Answer.tsx";
import { Contents } from "../../../draft/Contents.tsx";
import { useLoaded } from "../../../loaded.ts";

/** The record that made a proposal. The proposal's id is a prefix of the record's. */
export function Proposed({ hex }: { hex: string }) {
  const records = useLoaded(async (signal) => [await recordOf(hex, signal)], [hex]);
  return (
    <Answer of={records} isPart>
      {(value) => <Contents records={value} />}
    </Answer>
  );
}

async function recordOf(id: string, signal: AbortSignal) {
  const { bytes } = await ask<{ bytes: string }>(`/v1/records/${id}`, { signal });
  return readRecord(fromBase64Url(bytes) ?? new Uint8Array());
}
