import { Copy } from "lucide-preact";
import { useRef, useState } from "preact/hooks";
import { words } from "./words.ts";

interface Props {
  readonly value: string;
  /** Opens what the id names. */
  readonly href?: string;
}

const headLength = 10;
const tailLength = 4;

/** An id behind the name that it belongs to: small, shortened in the middle, whole when copied or printed. */
export function Id({ value, href }: Props) {
  const whole = useRef<HTMLSpanElement>(null);
  const [copied, setCopied] = useState(false);
  const say = words();
  const isLong = value.length > headLength + tailLength + 3;
  const short = isLong ? `${value.slice(0, headLength)}…${value.slice(-tailLength)}` : value;
  const copy = async () => {
    if (whole.current) await copyText(value, whole.current);
    setCopied(true);
    setTimeout(() => setCopied(false), 2000);
  };
  return (
    <span class="id">
      <span class="id-short" title={value}>
        {href ? <a href={href}>{short}</a> : short}
      </span>
      <span class="id-whole" aria-hidden="true" ref={whole}>
        {value}
      </span>
      <button type="button" class="link" onClick={copy} aria-label={say.copyIt(value)}>
        {copied ? say.copied : <Copy />}
      </button>
    </span>
  );
}

async function copyText(text: string, place: HTMLElement): Promise<void> {
  // Browsers have a clipboard only for HTTPS and loopback; elsewhere the selection is copied.
  if (navigator.clipboard) return navigator.clipboard.writeText(text);
  getSelection()?.selectAllChildren(place);
  document.execCommand("copy");
  getSelection()?.removeAllRanges();
}
