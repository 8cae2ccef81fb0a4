import type { ComponentType } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Loading } from "../components/Loading.tsx";
import type { DraftProps } from "./new_record.ts";

/**
 * From a wish to the ledger: the draft, who signs it and how, and what became of it. It keeps the records with which it
 * appeared, since a draft that is signed does not change: give it another `key` when you want others.
 */
export function DraftToSign(props: DraftProps) {
  const [Room, setRoom] = useState<ComponentType<DraftProps>>();
  useEffect(() => {
    // What builds and reads records is loaded when somebody has something to sign.
    void import("./DraftRoom.tsx").then((room) => setRoom(() => room.DraftRoom));
  }, []);
  return Room ? <Room {...props} /> : <Loading />;
}
