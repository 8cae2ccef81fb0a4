import { useState } from "preact/hooks";
import { count } from "../amount.ts";
import { Button } from "./Button.tsx";
import { Option } from "./Form.tsx";
import { UserText } from "./UserText.tsx";
import { words } from "./words.ts";

export interface FacetOption {
  readonly value: string;
  readonly label: string;
  readonly matches: number;
  readonly isSelected: boolean;
}

interface Props {
  readonly title: string;
  readonly options: readonly FacetOption[];
  readonly onToggle: (value: string) => void;
}

const initialOptions = 5;
const furtherOptions = 25;

/** Checkboxes that filter a list, each with its number of matches. */
export function Facet({ title, options, onToggle }: Props) {
  const [limit, setLimit] = useState(initialOptions);
  const shown = options.filter(({ isSelected }, index) => isSelected || index < limit);
  if (shown.length === 0) return null;
  return (
    <fieldset class="facet">
      <legend>{title}</legend>
      {shown.map(({ value, label, matches, isSelected }) => (
        <Option key={value} checked={isSelected} onChange={() => onToggle(value)}>
          <UserText text={label} /> <span class="quiet">{count(matches)}</span>
        </Option>
      ))}
      {shown.length < options.length && (
        <Button kind="link" onClick={() => setLimit(limit + furtherOptions)}>
          {words().showMore}
        </Button>
      )}
    </fieldset>
  );
}
