import { UserText } from "../components/UserText.tsx";
import type { Sample } from "./sample.ts";
import { words } from "./words.ts";

/** Keeps its columns on a phone, and scrolls sideways. */
export function SampleRows({ fields, rows }: Sample) {
  const align = (at: number) =>
    ["integer", "number"].includes(fields[at]?.type ?? "") ? "figures" : undefined;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it
    <table class="sample" tabIndex={0} aria-label={words().title}>
      <tbody>
        <tr>
          {fields.map(({ name, type }, at) => (
            <th scope="col" class={align(at)}>
              <UserText text={name} most={60} />
              <div class="quiet">{words().types[type]}</div>
            </th>
          ))}
        </tr>
        {rows.map((row) => (
          <tr>
            {row.map((cell, at) => (
              <td class={align(at)}>
                <UserText text={cell} most={60} />
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
