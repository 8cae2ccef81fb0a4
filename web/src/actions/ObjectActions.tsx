import { useId, useState } from "preact/hooks";
import { Answer } from "../components/Answer.tsx";
import { Button } from "../components/Button.tsx";
import { imported } from "../components/lazy.tsx";
import { useLoaded } from "../loaded.ts";
import type { Action, Offer } from "./offers.ts";
import { words } from "./words.ts";

const offers = () => imported(import("./offers.ts"));

/** Buttons for the forms that the ledger would accept from the reader. */
export function ObjectActions(props: Offer) {
  const { id = "", by, main = [], more } = props;
  const chosen = main.flatMap((action) => action || []);
  const { value: offered } = useLoaded(
    async (signal) => (by && chosen.length > 0 ? (await offers()).chosenActions(id, chosen, by, signal) : []),
    [id, by, chosen.map(({ label, href }) => label + href).join()],
  );
  return (
    <>
      {offered?.map(({ kind, style, href = "", label }) => (
        <Button key={kind} kind={style} href={href}>
          {label}
        </Button>
      ))}
      {offered && more && by && <MoreActions {...props} />}
    </>
  );
}

function MoreActions(props: Offer) {
  const say = words();
  const list = useId();
  const [isWanted, setWanted] = useState(false);
  const further = useLoaded(
    async (signal) => (isWanted ? (await offers()).furtherActions(props, signal) : undefined),
    [isWanted],
  );
  const link = ({ kind, href = "", label }: Action) => (
    <p key={kind}>
      <a href={href}>{label}</a>
    </p>
  );
  return (
    <>
      <button type="button" class="button" popovertarget={list} onClick={() => setWanted(true)}>
        {say.moreActions}
      </button>
      <div id={list} popover="auto" hidden={!isWanted} class="card stack">
        <h2>{say.moreActions}</h2>
        {isWanted && (
          <Answer of={further} isPart>
            {(actions = []) => (actions.length > 0 ? actions.map(link) : <p>{say.noMore}</p>)}
          </Answer>
        )}
      </div>
    </>
  );
}
