import { listed } from "../../listed.ts";
import { CodeLabel } from "../CodeLabel.tsx";
import { words } from "./term_words.ts";

export function Purposes({ of: codes = [] }: { of: readonly string[] | undefined }) {
  return codes.length > 0
    ? listed(codes.map((code) => <CodeLabel list="purposes" code={code} />))
    : words().anyPurpose;
}
