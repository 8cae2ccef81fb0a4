import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Button } from "./Button.tsx";
import { Option } from "./Form.tsx";

interface Props {
  /** A statement that the user must tick first. */
  readonly condition: string;
  readonly onClick: () => void;
  readonly children: ComponentChildren;
}

/** For a decision that must not be made by a single click. */
export function ConfirmedButton({ condition, onClick, children }: Props) {
  const [isConfirmed, setConfirmed] = useState(false);
  return (
    <div class="stack">
      <Option checked={isConfirmed} onChange={setConfirmed}>
        {condition}
      </Option>
      <div class="actions">
        <Button disabled={!isConfirmed} onClick={onClick}>
          {children}
        </Button>
      </div>
    </div>
  );
}
