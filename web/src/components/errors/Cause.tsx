import type { ComponentChildren } from "preact";
import { UserText } from "../UserText.tsx";
import { EnglishDetail } from "./EnglishDetail.tsx";
import { useExplain } from "./explain.ts";
import { forCustomers } from "./for_customers.ts";
import type { Reported } from "./types.ts";

interface Props {
  readonly of: Reported;
  /** Formats the cause, for example to link its ids. */
  readonly children?: (cause: string) => ComponentChildren;
}

/** An error's detail in the reader's language. The code's cause and remedy replace one that has no translation. */
export function Cause({ of: error, children = (cause) => <UserText text={cause} most={600} /> }: Props) {
  const { cause, remedy, original } = useExplain()?.(error) ?? {};
  return (
    <>
      {cause && <p>{children(cause)}</p>}
      {original && error.code && <p>{forCustomers(remedy ?? "")}</p>}
      <EnglishDetail text={original} />
    </>
  );
}
