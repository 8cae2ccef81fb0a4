import { to } from "../../address.ts";
import type { SearchAnswer } from "../../api_types.ts";
import { Button } from "../../components/Button.tsx";
import { Table } from "../../components/Table.tsx";
import { foundColumns } from "../../search/Find.tsx";
import { words } from "../../search/words.ts";

export default function FoundTitles({ q, found, next }: SearchAnswer & { q: string }) {
  const say = words();
  const more = next && <Button href={to("find", q)}>{say.more}</Button>;
  return (
    <Table
      caption={say.results}
      columns={foundColumns()}
      rows={found}
      rowKey={({ href }) => href}
      empty={say.nothing}
      actions={more}
    />
  );
}
