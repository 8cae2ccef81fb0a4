import { useLayoutEffect, useState } from "preact/hooks";

/** Connects state outside components to them: `notify()` renders every component that calls `useChanges()`. */
export function changeNotifier() {
  const listeners = new Set<(version: number) => void>();
  let version = 0;
  return {
    notify(): void {
      version += 1;
      for (const listener of listeners) listener(version);
    },
    useChanges(): void {
      const [, setVersion] = useState(version);
      useLayoutEffect(() => {
        listeners.add(setVersion);
        return () => void listeners.delete(setVersion);
      }, []);
    },
  };
}
