import { Disclosure } from "./Layout.tsx";
import { words } from "./words.ts";

/** For a call to support. The text beside it must explain the error without it. */
export const ErrorCode = ({ code }: { code: string }) => (
  <Disclosure title={words().forSupport}>
    <p class="quiet">{words().code(code)}</p>
  </Disclosure>
);
