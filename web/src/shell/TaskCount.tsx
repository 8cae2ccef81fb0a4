import { useEffect, useRef, useState } from "preact/hooks";
import type { Who } from "../api_types.ts";
import { imported } from "../components/lazy.tsx";
import { useLoaded } from "../loaded.ts";

const lookEveryMs = 100;

/** The queue and its code load after the page, once the menu is visible, which on a phone is when it opens. */
export function TaskCount({ who }: { who: Who }) {
  const place = useRef<HTMLSpanElement>(null);
  const [isSeen, setSeen] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver(
      (all) => all.some((one) => one.isIntersecting) && setSeen(true),
    );
    if (place.current) observer.observe(place.current);
    return () => observer.disconnect();
  }, []);
  const { value } = useLoaded(async (signal) => isSeen && loadAfterPage(signal), [isSeen]);
  return value ? <value.ToDoCount who={who} /> : <span ref={place} />;
}

async function loadAfterPage(signal: AbortSignal) {
  while (!signal.aborted && document.querySelector("main .loading"))
    await new Promise((resolve) => setTimeout(resolve, lookEveryMs));
  return imported(import("../tasks/to_do.tsx"));
}
