import { readRecord } from "circula";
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
  const base64 = bytes.replaceAll("-", "+").replaceAll("_", "/");
  return readRecord(Uint8Array.from(atob(base64), (character) => character.charCodeAt(0)));
}
