#include "ledger/market/listing.h"

#include <algorithm>
#include <limits>

#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/agreements/agreement.h"
#include "ledger/agreements/asked_royalties.h"
#include "ledger/agreements/income.h"
#include "ledger/assets/asset.h"
#include "ledger/assets/certificate.h"
#include "ledger/assets/joint_signatures.h"
#include "ledger/assets/product.h"
#include "ledger/assets/product_lineage.h"
#include "ledger/assets/registered.h"
#include "ledger/assets/rights.h"
#include "ledger/format/canonical.h"
#include "ledger/format/data_digest.h"
#include "ledger/market/price_cap.h"
#include "ledger/market/tariff.h"
#include "ledger/members/chain_family.h"
#include "ledger/members/identity.h"
#include "ledger/members/successors.h"
#include "ledger/money/account.h"
#include "ledger/state/task.h"
#include "ledger/values/apportion.h"
#include "ledger/values/calendar.h"
#include "ledger/values/currency.h"
#include "ledger/values/text.h"

namespace circula::ledger {
namespace {

constexpr std::uint16_t kEffectOpened = 1501;
constexpr std::uint16_t kEffectPriced = 1502;
constexpr std::uint16_t kEffectStatusChanged = 1503;

std::int64_t end_of(const proto::ListingState& listing) {
  return listing.to_s() == 0 ? std::numeric_limits<std::int64_t>::max() : listing.to_s();
}
bool has_live_status(const proto::ListingState& listing) {
  return listing.status() == proto::LISTING_STATUS_LISTED ||
         listing.status() == proto::LISTING_STATUS_SUSPENDED;
}
bool is_live(const proto::ListingState& listing, std::int64_t time_s) {
  return has_live_status(listing) && time_s < end_of(listing);
}

Result<void> check_price(proto::PricingModel model, std::int64_t price_minor, const std::string& field) {
  if (model == proto::PRICING_MODEL_FREE) {
    if (price_minor == 0) return {};
    return error(Code::E_AMOUNT, "a free listing cannot have a price", field);
  }
  if (model == proto::PRICING_MODEL_TIERED) {
    if (price_minor == 0) return {};
    return error(Code::E_AMOUNT, "a listing with a tariff cannot have a fixed price", field);
  }
  if (model == proto::PRICING_MODEL_NEGOTIATED) {
    if (price_minor == 0) return {};
    return error(Code::E_AMOUNT, "a listing with a price on request cannot have a fixed price", field);
  }
  if (price_minor >= 1 && price_minor <= kAmountMax) return {};
  return error(Code::E_AMOUNT, UserMessage("the price must be 1 to {} minor units", kAmountMax), field);
}

Result<void> check_purposes(const proto::ListingOpen& body) {
  if (body.purposes_size() > kPurposesMax)
    return error(Code::E_LIMIT, UserMessage("at most 16 purposes are allowed, not {}", body.purposes_size()),
                 "list.purposes");
  for (int item = 0; item < body.purposes_size(); ++item) {
    const std::string field = "list.purposes[" + std::to_string(item) + "]";
    if (auto good = check_purpose(body.purposes(item), field); !good) return good;
    if (item > 0 && body.purposes(item) <= body.purposes(item - 1))
      return error(Code::E_FORMAT, "purposes must be in ascending order, without duplicates", field);
  }
  return {};
}

// What the body alone decides.
Result<void> check_form(const Execution& execution, const proto::ListingOpen& body,
                        const proto::Tariff* tariff) {
  if (tariff != nullptr) {
    CIRCULA_TRY(check_tariff(*tariff, "list.tariff"));
    if (body.model() != proto::PRICING_MODEL_TIERED)
      return error(Code::E_FORMAT, "the pricing model of a listing with a tariff must be tiered",
                   "list.model");
  }
  if (tariff == nullptr && body.model() != proto::PRICING_MODEL_FIXED &&
      body.model() != proto::PRICING_MODEL_FREE) {
    if (!execution.rules().has(Feature::kPriceOnRequest))
      return error(Code::E_FORMAT, "the pricing model must be fixed or free", "list.model");
    if (body.model() != proto::PRICING_MODEL_NEGOTIATED)
      return error(Code::E_FORMAT, "the pricing model must be fixed, free or negotiated", "list.model");
  }
  if (auto good = execution.codes().check_currency(body.currency(), "list.currency"); !good) return good;
  if (auto good = check_price(body.model(), body.price_minor(), "list.price_minor"); !good) return good;
  if (auto good = check_purposes(body); !good) return good;
  if (auto good = check_data_digest(body.offer(), "list.offer"); !good) return good;
  if (body.from_s() < 0 || body.from_s() > kTimeMax)
    return error(Code::E_FORMAT, "the listing must start between the years 1970 and 9999", "list.from_s");
  if (body.to_s() < 0 || body.to_s() > kTimeMax || (body.to_s() != 0 && body.to_s() <= body.from_s()))
    return error(Code::E_FORMAT, "the listing must end after it starts, and by the year 9999", "list.to_s");
  return {};
}

// --- Who signs

Result<void> require_exchange(Execution& execution, const std::string& exchange, std::uint32_t grade,
                              const std::string& field) {
  const auto organisation = active_organisation(execution, exchange, field);
  if (!organisation) return organisation.error();
  if (!has_kind(*organisation, proto::ORG_KIND_EXCHANGE))
    return error(Code::E_ROLE, UserMessage("{} is not an exchange", exchange), field);
  if (grade >= kGradeImportant) return require_for_grade(execution, exchange, grade, field);
  return execution.require(exchange, kExecutive, field);
}

Result<void> require_both(Execution& execution, const std::string& product, const std::string& exchange,
                          std::uint32_t grade, const std::string& field) {
  if (auto signed_by = require_exchange(execution, exchange, grade, field); !signed_by) return signed_by;
  return require_operators(execution, product, grade, kExecutive, field);
}

// --- What must hold

// Everybody whom a sale can pay, and the bank that would hold the money.
Result<void> check_accounts(Execution& execution, const proto::ListingState& listing,
                            const SharedIncome& shared, const std::string& field) {
  if (!is_priced(listing)) return {};
  const auto bank = settlement_bank(execution, listing.exchange(), listing.currency(), field);
  if (!bank) return bank.error();
  // Each settlement takes a number of the exchange's.
  if (const auto code = trade_code(execution, listing.exchange(), field); !code) return code.error();
  for (const std::string& oid : shared.payees) {
    CIRCULA_TRY(require_trading_account(execution, oid, {listing.exchange(), listing.currency()}, field));
  }
  const proto::RightState sellers =
      right_table(execution, short_id(listing.product()), proto::RIGHT_KIND_OPERATION);
  for (const proto::Holder& holder : sellers.holders()) {
    if (!execution.has_signed(holder.oid(), kExecutive)) continue;
    CIRCULA_TRY(
        require_trading_account(execution, holder.oid(), {listing.exchange(), listing.currency()}, field));
  }
  return {};
}

// The agreement that the listing names, and all that share its income from a moment on.
Result<SharedIncome> check_agreement(Execution& execution, const proto::ListingState& listing,
                                     std::int64_t from_s, const std::string& field) {
  const auto state = execution.find_object<proto::AgreementState>(listing.agreement(), field + ".agreement");
  if (!state) return state.error();
  if (state->product() != listing.product())
    return error(Code::E_REF, "the agreement is for a different product", field + ".agreement");
  if (state->currency() != listing.currency())
    return error(Code::E_CURRENCY,
                 UserMessage("the currency must be {}, as in the revenue agreement", state->currency()),
                 field + ".currency");
  const LedgerAgreements agreements(execution);
  const ShortId id = short_id(listing.product());
  auto shared = trace_income(product_name(id), listing.currency(), agreements, from_s, end_of(listing),
                             field + ".agreement");
  if (!shared) return shared;
  const RevenueAgreement* terms = agreements.in_force(product_name(id), from_s);
  if (terms == nullptr) return shared;
  CIRCULA_TRY(check_asked_royalties(execution, id, *terms, field + ".agreement", listing.product_version()));
  return shared;
}

SubjectKey live_key(const proto::ListingState& listing) {
  return latest_listing_key(listing.product(), listing.exchange());
}

Result<void> check_only_one(Execution& execution, const proto::ListingState& listing) {
  const auto taken = execution.read<proto::UniqueState>(live_key(listing));
  if (!taken) return {};
  const auto other = execution.must_read<proto::ListingState>(taken->subject());
  if (!is_live(other, execution.time_s())) return {};
  return error(Code::E_ALREADY_LISTED,
               UserMessage("the product is already listed at this exchange as {}", taken->subject()),
               "list.product");
}

// --- What changes

proto::ListingState opened(const proto::ListingOpen& body, std::int64_t from_s) {
  proto::ListingState state;
  state.set_exchange(body.exchange());
  state.set_product(body.product());
  state.set_product_version(body.product_version());
  state.set_model(body.model());
  state.set_price_minor(body.price_minor());
  state.set_price_version(1);
  state.set_currency(body.currency());
  *state.mutable_purposes() = body.purposes();
  state.set_agreement(body.agreement());
  *state.mutable_offer() = body.offer();
  state.set_from_s(from_s);
  state.set_to_s(body.to_s());
  state.set_status(proto::LISTING_STATUS_LISTED);
  return state;
}

// Counts the listing, or no longer, wherever a live one matters.
void count_live(Execution& execution, const proto::ListingState& listing, int by) {
  adjust_product_listings(execution, short_id(listing.product()), by);
  for (const std::string& agreement : listing.agreements())
    adjust_live_listings(execution, short_id(agreement), by);
  adjust_open_items(execution, {{listing.exchange(), by}});
}

void write_status(Execution& execution, const SubjectKey& key, proto::ListingState listing,
                  proto::ListingStatus status, const std::string& by, const std::string& reason) {
  listing.set_status(status);
  proto::ListingStatusChanged effect;
  effect.set_status(status);
  effect.set_by(by);
  effect.set_reason(reason);
  execution.change(key, kEffectStatusChanged, effect, listing);
}

void write_next_price(Execution& execution, const ShortId& id, proto::ListingState& listing) {
  // Under an offer, nobody reviews a sale at a price that one side has restored from a kept draft.
  if (execution.rules().has(Feature::kStandingOffers) && execution.exists(offer_key(id)))
    execution.bind({listing_key(id), std::to_string(listing.price_version())});
  listing.set_price_version(listing.price_version() + 1);
  proto::ListingPriced effect;
  effect.set_price_version(listing.price_version());
  effect.set_price_minor(listing.price_minor());
  execution.change(listing_key(id), kEffectPriced, effect, listing);
}

Result<void> list(Execution& execution, const proto::ListingOpen& body, const proto::Tariff* tariff) {
  CIRCULA_TRY(check_form(execution, body, tariff));
  const auto product = execution.find_object<proto::ProductState>(body.product(), "list.product");
  if (!product) return product.error();
  if (body.product_version() < 1 || body.product_version() > product->versions())
    return error(Code::E_NOT_FOUND,
                 UserMessage("the product has no version {}; the latest is {}", body.product_version(),
                             product->versions()),
                 "list.product_version");
  const auto certified = find_certified(execution, body.product(), "list.product", Code::E_NOT_CERTIFIED);
  if (!certified) return certified.error();
  CIRCULA_TRY(check_ancestors(execution, Action::kList, short_id(body.product()), body.product_version(),
                              "list.product"));
  if (auto signed_by =
          require_both(execution, body.product(), body.exchange(), product->grade(), "list.exchange");
      !signed_by)
    return signed_by;
  if (product->retired()) return error(Code::E_STATE, "the product is retired", "list.product");
  if (body.to_s() != 0 && body.to_s() <= execution.time_s())
    return error(Code::E_TERMS, "the listing must end in the future", "list.to_s");

  proto::ListingState state = opened(body, std::max(body.from_s(), execution.time_s()));
  const auto shared = check_agreement(execution, state, state.from_s(), "list");
  if (!shared) return shared.error();
  if (auto good = check_accounts(execution, state, *shared, "list.exchange"); !good) return good;
  if (auto good = check_only_one(execution, state); !good) return good;

  proto::ListingOpened effect;
  *effect.mutable_offer() = body;
  effect.set_from_s(state.from_s());
  for (const std::string& name : shared->agreements)
    effect.add_agreements(std::string(agreement_of(name).text()));
  *state.mutable_agreements() = effect.agreements();
  const SubjectKey key = listing_key(execution.new_id());
  if (execution.exists(key)) return error(Code::E_DUPLICATE, UserMessage("{} already exists", key));
  execution.change(key, kEffectOpened, effect, state);
  take_unique(execution, live_key(state), key);
  count_live(execution, state, 1);
  if (tariff != nullptr) write_tariff(execution, execution.new_id(), 1, state.currency(), *tariff);
  return check_operated_listing(execution, execution.new_id(), state,
                                tariff != nullptr ? "list.tariff" : "list.price_minor");
}

Result<void> price(Execution& execution, const proto::ListingPrice& body) {
  CIRCULA_TRY(auto listing, listing_to_change(execution, body.listing(), "price.listing"));
  CIRCULA_TRY(check_price(listing.model(), body.price_minor(), "price.price_minor"));
  if (body.price_minor() == listing.price_minor())
    return error(Code::E_DUPLICATE, "the listing already has this price", "price.price_minor");
  listing.set_price_minor(body.price_minor());
  write_next_price(execution, short_id(body.listing()), listing);
  return check_operated_listing(execution, short_id(body.listing()), listing, "price.price_minor");
}

Result<void> suspend(Execution& execution, const proto::ListingSuspend& body) {
  if (auto good = check_text(execution.rules().number(), body.reason(), kReasonBytesMax, "suspend.reason");
      !good)
    return good;
  auto listing = execution.find_object<proto::ListingState>(body.listing(), "suspend.listing");
  if (!listing) return listing.error();
  if (auto signed_by = require_either_side(execution, *listing, "suspend.listing"); !signed_by)
    return signed_by;
  if (listing->status() != proto::LISTING_STATUS_LISTED || !is_live(*listing, execution.time_s()))
    return error(Code::E_STATE, "the listing is already suspended or has ended", "suspend.listing");
  write_status(execution, listing_key(short_id(body.listing())), *std::move(listing),
               proto::LISTING_STATUS_SUSPENDED, execution.author_oid(), body.reason());
  return {};
}

// What has changed meanwhile is asked again.
Result<void> resume(Execution& execution, const proto::ListingResume& body) {
  auto listing = execution.find_object<proto::ListingState>(body.listing(), "resume.listing");
  if (!listing) return listing.error();
  const auto product = find_certified(execution, listing->product(), "resume.listing", Code::E_NOT_CERTIFIED);
  if (!product) return product.error();
  CIRCULA_TRY(check_ancestors(execution, Action::kList, short_id(listing->product()),
                              listing->product_version(), "resume.listing"));
  if (auto signed_by = require_both(execution, listing->product(), listing->exchange(), product->grade(),
                                    "resume.listing");
      !signed_by)
    return signed_by;
  if (listing->status() != proto::LISTING_STATUS_SUSPENDED || !is_live(*listing, execution.time_s()))
    return error(Code::E_STATE, "the listing is not suspended, or has ended", "resume.listing");
  const auto shared =
      check_agreement(execution, *listing, std::max(listing->from_s(), execution.time_s()), "resume.listing");
  if (!shared) return shared.error();
  if (auto good = check_accounts(execution, *listing, *shared, "resume.listing"); !good) return good;
  CIRCULA_TRY(check_operated_listing(execution, short_id(body.listing()), *listing, "resume.listing"));
  write_status(execution, listing_key(short_id(body.listing())), *std::move(listing),
               proto::LISTING_STATUS_LISTED, execution.author_oid(), {});
  return {};
}

Result<void> delist(Execution& execution, const proto::ListingDelist& body) {
  if (auto good = check_text(execution.rules().number(), body.reason(), kReasonBytesMax, "delist.reason");
      !good)
    return good;
  const auto listing = execution.find_object<proto::ListingState>(body.listing(), "delist.listing");
  if (!listing) return listing.error();
  if (auto signed_by = require_either_side(execution, *listing, "delist.listing"); !signed_by)
    return signed_by;
  if (!is_live(*listing, execution.time_s()))
    return error(Code::E_STATE, "the listing has ended", "delist.listing");
  const SubjectKey key = listing_key(short_id(body.listing()));
  write_status(execution, key, *listing, proto::LISTING_STATUS_DELISTED, execution.author_oid(),
               body.reason());
  count_live(execution, *listing, -1);
  return {};
}

// Due work: its time is over.
void expire_listing(Execution& execution, const SubjectKey& key) {
  const auto listing = execution.read<proto::ListingState>(key);
  if (!listing || !has_live_status(*listing)) return;
  write_status(execution, key, *listing, proto::LISTING_STATUS_EXPIRED, {}, {});
  count_live(execution, *listing, -1);
}

DueTimes end(const proto::ListingState& listing) {
  return has_live_status(listing) && listing.to_s() != 0 ? DueTimes{ledger_ms(listing.to_s())} : DueTimes();
}

Result<void> apply_listing(Execution& execution, const proto::Listing& body) {
  switch (body.op_case()) {
    case proto::Listing::kList:
      return list(execution, body.list(), nullptr);
    case proto::Listing::kPrice:
      return price(execution, body.price());
    case proto::Listing::kSuspend:
      return suspend(execution, body.suspend());
    case proto::Listing::kResume:
      return resume(execution, body.resume());
    case proto::Listing::kDelist:
      return delist(execution, body.delist());
    case proto::Listing::OP_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

bool is_open_listing(const proto::ListingState& listing) {
  return listing.status() == proto::LISTING_STATUS_LISTED;
}

constexpr RecordType kListingRecords[] = {
    record_type<proto::Listing, apply_listing>(15, 1, "LISTING").with(kByGrade)};
constexpr EffectType kListingEffects[] = {
    effect_type<proto::ListingOpened>(kEffectOpened, "listed"),
    effect_type<proto::ListingPriced>(kEffectPriced, "priced"),
    effect_type<proto::ListingStatusChanged>(kEffectStatusChanged, "status changed"),
};
constexpr SubjectFields kListingSubjects[] = {
    subject_fields<proto::ListingState>(SubjectKind::kListing, "listing/", listing_stake),
};
constexpr DueTime kListingEnd[] = {due_time<proto::ListingState, end, &proto::ListingState::exchange>()};
constexpr DueRule kListingDueRules[] = {{kDueListingOver, "listing over", expire_listing, kListingEnd}};

}  // namespace

const Family kListingFamily = {"listing",
                               kListingRecords,
                               kListingEffects,
                               kListingSubjects,
                               kListingDueRules,
                               {},
                               task_rule<proto::ListingState, is_open_listing>};

Result<void> open_listing(Execution& execution, const proto::ListingOpen& body, const proto::Tariff* tariff) {
  return list(execution, body, tariff);
}

Result<void> change_tariff(Execution& execution, const std::string& id, const proto::Tariff& tariff) {
  CIRCULA_TRY(check_tariff(tariff, "price.tariff"));
  CIRCULA_TRY(auto listing, listing_to_change(execution, id, "price.listing"));
  const auto current = tariff_of(execution, short_id(id), listing.price_version());
  if (!current)
    return error(Code::E_TERMS, "the listing has no tariff; delist the product and list it again with one",
                 "price.listing");
  if (serialise_canonical(*current) == serialise_canonical(tariff))
    return error(Code::E_DUPLICATE, "the listing already has this price", "price.tariff");
  write_next_price(execution, short_id(id), listing);
  write_tariff(execution, short_id(id), listing.price_version(), listing.currency(), tariff);
  return check_operated_listing(execution, short_id(id), listing, "price.tariff");
}

Result<proto::ListingState> listing_to_change(Execution& execution, const std::string& id,
                                              const std::string& field) {
  CIRCULA_TRY(auto listing, execution.find_object<proto::ListingState>(id, field));
  CIRCULA_TRY(const auto product, execution.find_object<proto::ProductState>(listing.product(), field));
  CIRCULA_TRY(require_both(execution, listing.product(), listing.exchange(), product.grade(), field));
  if (!is_live(listing, execution.time_s())) return error(Code::E_STATE, "the listing has ended", field);
  return listing;
}

Result<void> require_either_side(Execution& execution, const proto::ListingState& listing,
                                 const std::string& field) {
  if (execution.author_oid() == listing.exchange() ||
      (execution.rules().has(Feature::kReplacedExchanges) &&
       execution.author_oid() == exchange_in_charge(execution, listing.exchange())))
    return execution.require(execution.author_oid(), kExecutive, field);
  const auto product = execution.find_object<proto::ProductState>(listing.product(), field);
  if (!product) return product.error();
  return require_operators(execution, listing.product(), product->grade(), kExecutive, field);
}

Result<void> check_purpose(const std::string& code, const std::string& field) {
  const bool plain = std::ranges::all_of(code, [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '.' || c == '_' || c == '-';
  });
  if (!plain || code.empty() || code.size() > kPurposeCharactersMax)
    return error(Code::E_FORMAT, "the purpose must be 1 to 32 lower-case letters, digits, '.', '_' or '-'",
                 field);
  return check_text(code, kPurposeCharactersMax, field);  // no telephone number either
}

bool takes_orders(const proto::ListingState& listing, std::int64_t time_s) {
  return listing.status() == proto::LISTING_STATUS_LISTED && listing.from_s() <= time_s &&
         time_s < end_of(listing);
}

SubjectKey latest_listing_key(const std::string& product, const std::string& exchange) {
  return unique_key("listing", crypto::sha256(product + exchange));
}

bool is_priced(const proto::ListingState& listing) { return listing.model() != proto::PRICING_MODEL_FREE; }

Result<void> check_saleable(Execution& execution, const proto::ListingState& listing,
                            const std::string& field) {
  if (auto active = active_organisation(execution, listing.exchange(), field); !active) return active.error();
  const auto product = find_certified(execution, listing.product(), field, Code::E_NOT_CERTIFIED);
  if (!product) return product.error();
  CIRCULA_TRY(check_ancestors(execution, Action::kSell, short_id(listing.product()),
                              listing.product_version(), field));
  const LedgerAgreements agreements(execution);
  const std::int64_t now_s = execution.time_s();
  const ShortId id = short_id(listing.product());
  const auto shared = trace_income(product_name(id), listing.currency(), agreements, now_s, now_s + 1, field);
  if (!shared) return shared.error();
  const RevenueAgreement* terms = agreements.in_force(product_name(id), now_s);
  return terms == nullptr ? Result<void>()
                          : check_asked_royalties(execution, id, *terms, field, listing.product_version());
}

SubjectStake listing_stake(Execution& execution, const SubjectKey& key) {
  const auto listing = execution.must_read<proto::ListingState>(listing_key(first_id_in(key)));
  return {.title = listing.product(), .exchange = listing.exchange()};
}

}  // namespace circula::ledger
