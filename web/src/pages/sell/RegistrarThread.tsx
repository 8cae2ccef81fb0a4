import { to } from "../../address.ts";
import { Button } from "../../components/Button.tsx";
import { Section } from "../../components/Layout.tsx";
import { escaped } from "../../components/visible_text.ts";
import { organisations } from "../../forms/sources.ts";
import type { Title } from "../../ledger/holdings.ts";
import { useLoaded } from "../../loaded.ts";
import { Thread } from "../../messages/Thread.tsx";
import { words } from "./words.ts";

/** An application names its registrar only once one has published it. Until then, the applicant can write to any. */
export default function RegistrarThread({ title: { id, fields } }: { title: Title }) {
  const { value: all = [] } = useLoaded(
    async () => (fields.registrar ? [] : organisations("registrar").list("", [])),
    [fields.registrar],
  );
  const title = words().registrarMessages;
  const registrar = fields.registrar || (all.length === 1 && all[0]?.[0]);
  if (registrar) return <Thread id={`${id}.${registrar}`} title={title} isOptional />;
  if (all.length === 0) return null;
  return (
    <Section title={title}>
      <div class="actions">
        {all.map(([oid, name]) => (
          <Button key={oid} href={to("messages", `${id}.${oid}`)}>
            {escaped(name)}
          </Button>
        ))}
      </div>
    </Section>
  );
}
