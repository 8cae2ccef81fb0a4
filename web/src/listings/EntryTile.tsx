import { Landmark } from "lucide-preact";
import { to } from "../address.ts";
import { Tile } from "../components/Tile.tsx";
import { UserText } from "../components/UserText.tsx";
import { AttributeBadge, contentOf, EntryStatus } from "../ledger/sharing/entry.tsx";
import type { Browsed } from "./load.ts";

export function EntryTile({
  entry: { id, supplier, fields },
  hasStatus,
}: {
  entry: Browsed["entries"][number];
  hasStatus: boolean;
}) {
  const { name = "", summary = "", attribute } = contentOf(fields);
  return (
    <Tile
      href={to("entry", id)}
      icon={Landmark}
      title={<UserText text={name} most={name.length} />}
      subtitle={<UserText text={supplier} />}
      footer={[<AttributeBadge of={attribute} />, hasStatus && <EntryStatus of={fields} />]}
    >
      <UserText text={summary} most={summary.length} />
    </Tile>
  );
}
