// A document that can be typed. Without a portal, only a file can reach its readers.
import type { ComponentProps } from "preact";
import { useState } from "preact/hooks";
import { useHasPortal } from "../../documents/with_portal.tsx";
import { audiences } from "../values.ts";
import { words } from "../words.ts";
import { FileControl } from "./FileControl.tsx";

export function ReasonControl({ value, audience, onChange, ...control }: ComponentProps<typeof FileControl>) {
  const [text, setText] = useState("");
  const hasPortal = useHasPortal();
  if (!hasPortal || (value && !text)) return <FileControl {...control} {...{ value, audience, onChange }} />;
  function type(typed: string): void {
    const file = new File([`${typed.trim()}\n`], words().reasonFile);
    if (audience) audiences.set(file, audience);
    setText(typed.trim() && typed);
    onChange(typed.trim() ? file : "");
  }
  return (
    <div class="stack">
      <textarea
        {...control}
        rows={3}
        maxLength={2000}
        value={text}
        onInput={({ currentTarget }) => type(currentTarget.value)}
      />
      {!text && <FileControl {...{ value, audience, onChange }} />}
    </div>
  );
}
