#include "node/api/missing_fee.h"

#include <ranges>

#include "ledger/agreements/agreement_lookup.h"
#include "ledger/market/listing_details.pb.h"
#include "node/runtime/percentage.h"

namespace circula::node::api {
namespace {

namespace proto = ledger::proto;

constexpr std::uint32_t kListingType = 15, kAgreementType = 26;

// Empty for any other record.
proto::ListingOpen opened_listing(const proto::Record& record) {
  if (record.type() != kListingType) return {};
  if (proto::Listing body; record.version() == 1 && body.ParseFromString(record.body())) return body.list();
  proto::DetailedListing body;
  return body.ParseFromString(record.body()) ? body.list().offer() : proto::ListingOpen();
}

// Nothing if the terms are confidential, and the caller is neither their reader nor the exchange. An exchange signs every
// version that pays it, so it learns nothing new.
std::optional<proto::AgreementTerms> listed_terms(const Backend& backend, const Caller& caller,
                                                  const proto::ListingOpen& listing,
                                                  std::span<const ledger::SignedRecord> records) {
  const auto id = ledger::short_id(listing.agreement());
  const auto state = read<proto::AgreementState>(backend, ledger::agreement_key(id));
  const auto now_s = static_cast<std::int64_t>(backend.status().ledger_time_ms / 1000);
  const std::uint32_t version = state ? ledger::version_in_force(*state, now_s) : 0;
  if (version == 0) {
    for (const ledger::SignedRecord& record : records | std::views::reverse) {
      proto::Agreement body;  // both versions of the record have the same field numbers
      if (record.fields.type() == kAgreementType && body.ParseFromString(record.fields.body()) &&
          body.register_().product() == listing.product())
        return body.register_().terms();
    }
  }
  if (!state) return std::nullopt;
  const std::uint32_t listed = version != 0 ? version : static_cast<std::uint32_t>(state->versions_size());
  auto stored = read<proto::AgreementVersionState>(backend, ledger::agreement_key(id, listed));
  if (stored && !stored->has_terms()) {
    const ledger::SubjectKey key = ledger::terms_key(id, listed);
    if (caller.oid() != listing.exchange() && !caller.may_read_subject(key)) return std::nullopt;
    stored = read<proto::AgreementVersionState>(backend, key);
  }
  return stored.transform([](const auto& one) { return one.terms(); });
}

// Only tax may come first, because any other step could leave nothing for the fee.
bool pays_fee(const proto::AgreementTerms& terms, const std::string& exchange, std::uint32_t rate_ppm) {
  const auto first = std::ranges::find(terms.steps(), false, &proto::AgreementStep::has_tax);
  if (first == terms.steps().end()) return false;
  const proto::PercentStep& fee = first->percent();
  return fee.payee() == exchange && fee.rate_ppm() >= rate_ppm && fee.max_minor() == 0 && !fee.has_cap();
}

}  // namespace

std::optional<ledger::Hazard> missing_fee(const Backend& backend, const Caller& caller,
                                          const ApiOptions& options,
                                          std::span<const ledger::SignedRecord> records) {
  if (options.fees_ppm.empty()) return std::nullopt;
  const proto::ListingOpen listing = opened_listing(records.back().fields);
  const auto fee = options.fees_ppm.find(listing.exchange());
  if (fee == options.fees_ppm.end() || fee->second == 0 || listing.model() == proto::PRICING_MODEL_FREE ||
      listing.agreement().size() != crypto::ShortId::kSize)
    return std::nullopt;
  const auto terms = listed_terms(backend, caller, listing, records);
  if (!terms || pays_fee(*terms, fee->first, fee->second)) return std::nullopt;
  return ledger::Hazard{
      "missing_fee",
      UserMessage("the product's revenue agreement does not pay the exchange's fee of {} first; "
                  "the seller must change the revenue split before listing",
                  percentage_text(fee->second))};
}

}  // namespace circula::node::api
