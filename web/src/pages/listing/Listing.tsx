import { ObjectActions } from "../../actions/ObjectActions.tsx";
import { type PageProps, to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Columns, Disclosure, Secondary } from "../../components/Layout.tsx";
import { lazy } from "../../components/lazy.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { SignInRequired } from "../../components/Problem.tsx";
import { useMedia } from "../../components/screen.ts";
import { UserText } from "../../components/UserText.tsx";
import { AssessmentBadges } from "../../ledger/assessments/Badges.tsx";
import { statusOf } from "../../ledger/assessments/reports.ts";
import { words as assessmentWords } from "../../ledger/assessments/words.ts";
import { TariffTable } from "../../ledger/metering/TariffTable.tsx";
import { Organisation, Organisations } from "../../ledger/NameLinks.tsx";
import { priceCap } from "../../ledger/operation/price_cap.ts";
import { words as operationWords } from "../../ledger/operation/words.ts";
import { RestrictionBadge, RestrictionNotice } from "../../ledger/restriction/Restriction.tsx";
import { Status } from "../../ledger/Status.tsx";
import { words } from "../../listings/listing_words.ts";
import { Price } from "../../listings/offer.tsx";
import { useLoaded } from "../../loaded.ts";
import { Enquiry, EnquiryButton } from "../../messages/Enquiry.tsx";
import { AllProofs } from "../../proof/AllProofs.tsx";
import { withAttestations } from "../../proof/attestations.ts";
import { valueProof } from "../../proof/same.ts";
import { Description, Provenance } from "./Description.tsx";
import { loadListing, type ProductPage } from "./load.ts";
import { OrderForm } from "./OrderForm.tsx";
import { OtherOffers } from "./OtherOffers.tsx";
import { Purchase } from "./Purchase.tsx";
import { Renewal, type Renewed } from "./Renewal.tsx";
import { Sample } from "./Sample.tsx";
import { Seller } from "./Seller.tsx";
import { Terms } from "./Terms.tsx";
import { useCalculator } from "./use_calculator.tsx";

const Assessments = lazy(() => import("../../ledger/assessments/TitleAssessments.tsx"));

const canOrder = ({ status, restriction, obstacle, lacksFiles }: ProductPage) =>
  status === "listed" && !restriction && !obstacle && !lacksFiles;

/** The product page, at "…/order" its order form, and at "…/buy" a purchase under its standing offer. */
export default function Listing({ path: [id = "", step], who, query }: PageProps) {
  const loaded = useLoaded((signal) => loadListing(id, who?.oid, signal), [id]);
  return (
    <Answer of={loaded}>
      {(page) => {
        const standing = step === "buy" && page.standing;
        if (!(standing || step === "order") || !canOrder(page))
          return <Product page={page} reader={who?.oid} lacksOffer={step === "buy"} />;
        if (!who) return <SignInRequired />;
        if (!standing) return <OrderForm page={page} buyer={who.oid} />;
        const purchase = (renewed?: Renewed) => (
          <Purchase {...{ page, standing, renewed }} buyer={who.oid} reload={loaded.again} />
        );
        const earlier = query.get("renew");
        return earlier ? <Renewal of={earlier}>{purchase}</Renewal> : purchase();
      }}
    </Answer>
  );
}

interface ProductProps {
  readonly page: ProductPage;
  readonly reader: string | undefined;
  /** The reader came to buy, but cannot. */
  readonly lacksOffer: boolean;
}

function Product({ page, reader, lacksOffer }: ProductProps) {
  const { id, offer, standing, product, status, restriction, obstacle, attestations = [], nowMs } = page;
  const inForce = attestations.filter(
    (one) =>
      !one.isUnverified &&
      one.fields.scope?.version === offer.product_version &&
      statusOf(one, nowMs) === "valid",
  );
  const say = words();
  const { units = 0n, calculator } = useCalculator(page);
  const linkTo = (step: string) => {
    const next = to(
      "listing",
      id,
      step,
      ...(units > 1n && !page.tariff ? [{ quantity: String(units) }] : []),
    );
    return reader ? next : to("sign-in", { next });
  };
  const isWide = useMedia("(min-width: 64rem)");
  const proofs = page.subjects.map(valueProof);
  const enquiry = { about: id, reader, recipients: [...page.sellers, offer.exchange], title: say.enquire };
  const alternatives = (
    <Button href={obstacle?.exchange ? to("catalogue", { exchange: obstacle.exchange }) : to("catalogue")}>
      {say.browse}
    </Button>
  );
  return (
    <>
      <PageHeader
        context={<a href={to("catalogue")}>{say.pages.catalogue}</a>}
        title={<UserText text={product.title ?? id} />}
        status={
          restriction ? (
            <RestrictionBadge
              isFrozen={restriction.freeze !== undefined}
              isRecalled={restriction.freeze?.recall}
            />
          ) : (
            <Status of={status} />
          )
        }
        proof={<AllProofs {...withAttestations(proofs, say.covers, attestations)} />}
        actions={
          <div class="row">
            <span class="key-value">
              <Price
                of={offer}
                unit={product.unit}
                details={page.details}
                tariff={page.tariff}
                standing={page.standing?.terms}
              />
            </span>
            <EnquiryButton {...enquiry} />
            {enquiry.recipients.includes(reader ?? "") && <ObjectActions id={id} by={reader} more={[]} />}
            {canOrder(page) && (reader || !standing) && (
              <Button kind={standing ? undefined : "primary"} href={linkTo("order")}>
                {standing ? say.otherTerms : reader ? say.order : say.signInToOrder}
              </Button>
            )}
            {canOrder(page) && standing && (
              <Button kind="primary" href={linkTo("buy")}>
                {reader ? say.buy : say.signInToBuy}
              </Button>
            )}
          </div>
        }
      >
        <Organisations of={page.sellers} />
      </PageHeader>
      {lacksOffer && canOrder(page) && <Banner tone="info">{say.noOffer}</Banner>}
      {restriction && <RestrictionNotice of={restriction} />}
      {status !== "listed" && (
        <Banner tone="inactive" actions={alternatives}>
          {status === "upcoming" ? say.notStarted : say.closed}
        </Banner>
      )}
      {page.isOverCap && <Banner tone="warning">{say.overCap}</Banner>}
      {status === "listed" && page.lacksFiles && (
        <Banner tone="inactive" actions={alternatives}>
          {say.lacksFiles}
        </Banner>
      )}
      {status === "listed" && !restriction && obstacle && (
        <Banner
          tone="info"
          actions={obstacle.exchange ? alternatives : <Button href={to("listings")}>{say.manage}</Button>}
        >
          {obstacle.reason === "otherExchange"
            ? say.otherExchange(
                <Organisation oid={offer.exchange} />,
                <Organisation oid={obstacle.exchange} />,
              )
            : say[obstacle.reason]}
        </Banner>
      )}
      {page.operated && (
        <Banner
          tone="info"
          actions={
            <Button href={to("operation", page.operated.operation_id)}>{operationWords().view}</Button>
          }
        >
          {operationWords().ofPublicData(priceCap(page.operated))}
        </Banner>
      )}
      {!page.attestations && <Banner tone="warning">{assessmentWords().unavailable}</Banner>}
      <AssessmentBadges of={inForce.map(({ fields }) => fields)} />
      <Columns
        side={[
          isWide && calculator,
          <Secondary title={say.sellerAndRegistration}>
            <Seller page={page} />
            <Provenance page={page} />
          </Secondary>,
          reader && isWide && <Enquiry {...enquiry} />,
        ]}
      >
        <Description page={page} />
        <Sample page={page} />
        {!isWide && calculator}
        {page.tariff && (
          <TariffTable of={page.tariff} currency={offer.currency} {...(units > 0n && { calls: units })} />
        )}
        <Terms page={page} />
        <OtherOffers page={page} />
      </Columns>
      {attestations.length > 0 && (
        <Disclosure title={say.assessments}>
          <Assessments {...{ attestations, nowMs, reader }} version={offer.product_version} />
        </Disclosure>
      )}
    </>
  );
}
