import type { PageProps } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Problem } from "../../components/Problem.tsx";
import { Sentence } from "../../components/Sentence.tsx";
import { useLoaded } from "../../loaded.ts";
import { SaleForm } from "./SaleForm.tsx";
import { loadMarket } from "./wares.ts";
import { words } from "./words.ts";
import "./sell.css";

/** From a product that one holds to its offer at an exchange. */
export default function Sell({ who, query }: PageProps) {
  if (!who) return <Problem problem={{ code: "E_SESSION", title: "", status: 401 }} isWholePage />;
  return <Offer oid={who.oid} product={query.get("product") ?? undefined} />;
}

function Offer({ oid, product }: { oid: string; product: string | undefined }) {
  const market = useLoaded((signal) => loadMarket(oid, signal), [oid]);
  return (
    <Answer of={market}>
      {(value) =>
        value.wares.length > 0 ? <SaleForm oid={oid} market={value} product={product} /> : <NothingToSell />
      }
    </Answer>
  );
}

function NothingToSell() {
  const say = words();
  return (
    <>
      <Sentence title={say.title}>{say.nothing}</Sentence>
      <p>{say.nothingHow}</p>
    </>
  );
}
