import { fromHex, readRecord } from "circula";
import { useMemo } from "preact/hooks";
import { Contents } from "../../draft/Contents.tsx";
import { words } from "./words.ts";

/** A draft in the approval inbox, and the commands that respond to it. */
export function AwaitedDraft({ id, hex, isSigned }: { id: string; hex: string; isSigned: boolean }) {
  const say = words();
  const records = useMemo(() => [readRecord(fromHex(hex) ?? new Uint8Array())], [hex]);
  return (
    <>
      <Contents records={records} />
      <p>
        {isSigned ? say.toSubmit : say.toApprove} <code>circula approval give {id}</code>
      </p>
      {!isSigned && (
        <p>
          {say.toDecline} <code>circula approval decline {id} --reason "…"</code>
        </p>
      )}
    </>
  );
}
