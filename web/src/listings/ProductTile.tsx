import {
  Building2,
  CloudSun,
  Database,
  Factory,
  FlaskConical,
  HeartPulse,
  Landmark,
  Leaf,
  Luggage,
  ShoppingBag,
  Siren,
  Truck,
  Wheat,
  Zap,
} from "lucide-preact";
import { to } from "../address.ts";
import { Badge } from "../components/Badge.tsx";
import { Tile } from "../components/Tile.tsx";
import { UserText } from "../components/UserText.tsx";
import { lacksFiles } from "../hosting/missing.ts";
import { AssessmentBadges } from "../ledger/assessments/Badges.tsx";
import type { AttestationFields } from "../ledger/attestation_forms.ts";
import { Purposes } from "../ledger/deal/Purposes.tsx";
import { RestrictionMark } from "../ledger/restriction/Restriction.tsx";
import { choiceTitle } from "../ledger/words.ts";
import { useLoaded } from "../loaded.ts";
import { words } from "./catalogue_words.ts";
import { words as listingWords } from "./listing_words.ts";
import type { Browsed } from "./load.ts";
import { Price } from "./offer.tsx";

const categoryIcons = new Map(
  Object.entries({
    agriculture: Wheat,
    commerce: ShoppingBag,
    emergency: Siren,
    energy: Zap,
    environment: Leaf,
    finance: Landmark,
    health: HeartPulse,
    manufacturing: Factory,
    science: FlaskConical,
    tourism: Luggage,
    transport: Truck,
    urban: Building2,
    weather: CloudSun,
  }),
);

export const categoryIcon = (category: string) => categoryIcons.get(category) ?? Database;

export function ProductTile({ entry }: { entry: Browsed["listings"][number] }) {
  const { id, offer, product, supplier } = entry;
  const { category = "", description } = entry.details;
  const isMissing = useLoaded(() => lacksFiles(id, offer.exchange), [id]).value;
  return (
    <Tile
      href={to("listing", id)}
      icon={categoryIcon(category)}
      title={<UserText text={product.title ?? id} />}
      subtitle={<UserText text={supplier} />}
      badges={
        <>
          {!product.inputs?.length && <Badge tone="warning">{listingWords().onlyDescribed}</Badge>}
          <AssessmentBadges of={entry.attestations as AttestationFields[]} />
        </>
      }
      footer={
        <>
          {isMissing ? (
            <Badge tone="inactive">{listingWords().unavailable}</Badge>
          ) : (
            <Price of={offer} unit={product.unit} details={entry.details} tariff={entry.tariff} />
          )}
          <RestrictionMark subject={`listing/${id}`}>
            <Badge>{choiceTitle(product.kind)}</Badge>
          </RestrictionMark>
        </>
      }
    >
      {description ? (
        <UserText text={description} most={description.length} />
      ) : (
        [words().purposes, <Purposes of={offer.purposes} />]
      )}
    </Tile>
  );
}
