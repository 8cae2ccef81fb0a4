import type { ComponentType } from "preact";
import { imported } from "../components/lazy.tsx";
import { useLoaded } from "../loaded.ts";
import { isPortalDown, portals } from "../portal/client.ts";

/** True during an outage too. */
export const hasPortal = async () => (await portals()).length > 0 || isPortalDown();

export const useHasPortal = () => useLoaded(hasPortal, []).value;

/** A component that is loaded and shown only on a ledger with a portal. */
export function withPortal<Props extends object>(load: () => Promise<{ default: ComponentType<Props> }>) {
  return (props: Props) => {
    const { value } = useLoaded(async () => ((await hasPortal()) ? imported(load()) : undefined), []);
    return value ? <value.default {...props} /> : null;
  };
}
