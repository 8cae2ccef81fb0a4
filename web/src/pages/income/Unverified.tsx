import type { ComponentChildren } from "preact";
import { words } from "../../statements/words.ts";

interface Props {
  readonly parts: keyof ReturnType<typeof words>["unverified"];
  readonly children: ComponentChildren;
}

/** The heading of a table or chart, with the parts of it that only the node reports. */
export const Unverified = ({ parts, children }: Props) => (
  <>
    {children} <small class="quiet">{words().unverified[parts]}</small>
  </>
);
