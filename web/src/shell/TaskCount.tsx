import { useEffect, useRef, useState } from "preact/hooks";
import type { Who } from "../api_types.ts";
import { imported } from "../components/lazy.tsx";
import { useLoaded } from "../loaded.ts";

/** The queue and its code load once the menu is visible, which on a phone is when it opens. */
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
  const { value } = useLoaded(async () => isSeen && imported(import("../pages/tasks/to_do.tsx")), [isSeen]);
  return value ? <value.ToDoCount who={who} /> : <span ref={place} />;
}
