import { to } from "../../address.ts";
import { count, share } from "../../amount.ts";
import { Id } from "../../components/Id.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { Organisation, TitleName } from "../../ledger/NameLinks.tsx";
import { words as ledgerWords, wordFor } from "../../ledger/words.ts";
import { type CaseRecord, type CaseTitle, type Made, mostMade } from "./load.ts";
import { words } from "./words.ts";

/** Each title with who holds it; where rights are divided differently, the title's own page has the rest. */
export function Titles({ of: { titles, nameOf }, file }: { of: CaseRecord; file: string }) {
  const say = words();
  const holders = ({ standing }: CaseTitle) => standing.rights[0]?.holders ?? [];
  const columns: Column<CaseTitle>[] = [
    {
      title: say.name,
      show: ({ register }) => <TitleName id={register.id} />,
      csv: ({ register }) => nameOf(register.id),
    },
    {
      title: say.holders,
      show: (title) =>
        holders(title).length === 0 ? (
          "—"
        ) : (
          <div>
            {holders(title).map(({ oid, ppm }) => (
              <div key={oid}>
                <Organisation oid={oid} /> {share(ppm)}
              </div>
            ))}
          </div>
        ),
      csv: (title) =>
        holders(title)
          .map(({ oid, ppm }) => `${nameOf(oid)} ${share(ppm)}`)
          .join(", "),
    },
    {
      title: say.state,
      show: ({ standing }) => say.states[standing.state],
      csv: ({ standing }) => standing.state,
    },
    {
      title: say.certificate,
      show: ({ register: { registered } }) => {
        const { certificate } = registered.fields;
        return certificate ? <Id value={certificate} href={to("certificate", certificate)} /> : "—";
      },
      csv: ({ register }) => register.registered.fields.certificate,
    },
  ];
  return <Table caption={say.titles} columns={columns} rows={titles} file={`titles-${file}`} />;
}

export function MadeOfIt({ of: { made, nameOf }, file }: { of: CaseRecord; file: string }) {
  const say = words();
  const terms = ledgerWords();
  const columns: Column<Made>[] = [
    { title: say.name, show: ({ id }) => <TitleName id={id} />, csv: ({ name }) => name },
    {
      title: say.maker,
      show: ({ maker }) => (maker ? <Organisation oid={maker} /> : "—"),
      csv: ({ maker }) => nameOf(maker),
    },
    { title: say.state, show: ({ state }) => wordFor(terms.states, state), csv: ({ state }) => state },
  ];
  return (
    <>
      <Table caption={say.made} columns={columns} rows={made} file={`made-${file}`} empty={say.noMade} />
      {made.length === mostMade && <p>{say.more(count(mostMade))}</p>}
    </>
  );
}
