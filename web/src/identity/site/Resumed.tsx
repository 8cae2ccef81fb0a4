import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { readAddress, to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { BareShell } from "../../components/BareShell.tsx";
import { imported } from "../../components/lazy.tsx";
import { useLoaded } from "../../loaded.ts";
import { account, deviceItem, deviceSecret } from "./device.ts";

async function resumeDevice(): Promise<true> {
  try {
    if (deviceSecret()) await (await imported(import("./account.ts"))).resume();
  } catch (fault) {
    // A device that the portal has forgotten continues as a visitor.
    if (deviceSecret()) throw fault;
  }
  if (account()?.isReady === false && !readAddress(location.hash).page) location.replace(to("join"));
  return true;
}

/** Signs a remembered browser in before the first page loads. */
export function Resumed({ children }: { children: ComponentChildren }) {
  const loaded = useLoaded(resumeDevice, []);
  useEffect(() => addEventListener("storage", ({ key }) => key === deviceItem && location.reload()), []);
  if (loaded.value) return children;
  return (
    <BareShell>
      <Answer of={loaded}>{() => null}</Answer>
    </BareShell>
  );
}
