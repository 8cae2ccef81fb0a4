import { withPortal } from "../documents/with_portal.tsx";
import type { ThreadProps } from "./Thread.tsx";

/** The thread on an object's page. Empty without a portal, and for a reader who has no access. */
export const ThreadPanel = withPortal(async () => {
  const { Thread } = await import("./Thread.tsx");
  return { default: (props: ThreadProps) => <Thread {...props} isOptional /> };
});
