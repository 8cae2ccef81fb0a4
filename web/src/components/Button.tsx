import { type LucideIcon, Paperclip, Printer } from "lucide-preact";
import type { ComponentChildren } from "preact";
import type { ControlProps } from "./Field.tsx";
import { words } from "./words.ts";

interface Props {
  /** A page has at most one primary button. "link" is for a minor action inside text. */
  readonly kind?: "primary" | "danger" | "link" | undefined;
  readonly icon?: LucideIcon;
  readonly href?: string;
  readonly onClick?: () => void;
  readonly submit?: boolean;
  readonly disabled?: boolean | undefined;
  /** The accessible name, if the text alone is ambiguous or absent. */
  readonly label?: string;
  readonly children?: ComponentChildren;
}

export function Button({ kind, icon: Icon, href, submit, label, children, ...rest }: Props) {
  const common = {
    class: `button ${kind ?? ""}`,
    "aria-label": label,
    children: [Icon && <Icon />, children],
  };
  if (href && !rest.disabled) return <a href={href} {...common} />;
  return <button type={submit ? "submit" : "button"} {...common} {...rest} />;
}

export const PrintButton = () => (
  <Button icon={Printer} onClick={() => print()}>
    {words().print}
  </Button>
);

interface FileProps extends Pick<Props, "kind" | "children">, ControlProps {
  readonly accept?: string;
  readonly multiple?: boolean;
  /** Chooses a directory, and yields all files in it. */
  readonly isFolder?: boolean;
  readonly onFiles: (files: [File, ...File[]]) => void;
}

/** Replaces the native file control, whose text is in the browser's language rather than the page's. */
export function FileButton({ kind, children, isFolder, onFiles, ...input }: FileProps) {
  const choose = (control: HTMLInputElement) => {
    const [first, ...rest] = control.files ?? [];
    control.value = ""; // so that the same file can be chosen again
    if (first) onFiles([first, ...rest]);
  };
  return (
    <label class={`button ${kind ?? ""}`}>
      <input
        type="file"
        class="visually-hidden"
        onChange={(event) => choose(event.currentTarget)}
        {...(isFolder && { webkitdirectory: true })}
        {...input}
      />
      <Paperclip />
      {children}
    </label>
  );
}
