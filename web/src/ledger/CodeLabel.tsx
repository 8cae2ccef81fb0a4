import { UserText } from "../components/UserText.tsx";
import { codeLabel } from "./words.ts";

/** A purpose or category. A code without a label is user text. */
export function CodeLabel({ list, code }: { list: "purposes" | "categories"; code: string }) {
  const label = codeLabel(list, code);
  return label ? <span title={code}>{label}</span> : <UserText text={code} />;
}
