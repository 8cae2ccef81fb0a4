#include "node/api/terms_access.h"

#include <deque>

#include "crypto/encoding.h"
#include "ledger/agreements/agreement_lookup.h"
#include "ledger/agreements/income.pb.h"
#include "ledger/assets/registered.h"
#include "ledger/assets/rights.pb.h"
#include "ledger/market/listing.h"

namespace circula::node::api {
namespace {

using ledger::ShortId;
using ledger::SubjectKey;

// Bounds the work of one access check. A sale uses at most 64 versions.
constexpr std::size_t kUpstreamVersionsMax = 4'096;

// The id in "<kind>/<id>/...".
std::optional<ShortId> agreement_in_key(std::string_view key) {
  const auto id = crypto::fixed_from_hex<ShortId>(key.substr(key.find('/') + 1, 2 * ShortId::kSize));
  return id ? std::optional(*id) : std::nullopt;
}

bool is_stored(const Backend& backend, const SubjectKey& key) {
  const auto subject = backend.subject(key);
  return subject && *subject;
}

class ExecutedAgreements final : public ledger::AgreementLookup {
 public:
  explicit ExecutedAgreements(const Backend& backend) : backend_(backend) {}

 private:
  [[nodiscard]] std::optional<ShortId> find_governing(const ShortId& product) const override {
    const auto taken = read<ledger::proto::UniqueState>(backend_, ledger::governing_key(product));
    return taken ? agreement_in_key(taken->subject()) : std::nullopt;
  }
  [[nodiscard]] std::optional<ledger::proto::AgreementState> find_state(
      const ShortId& agreement) const override {
    return read<ledger::proto::AgreementState>(backend_, ledger::agreement_key(agreement));
  }
  [[nodiscard]] std::optional<ledger::proto::AgreementTerms> find_terms(
      const ShortId& agreement, std::uint32_t version) const override {
    for (const SubjectKey& key :
         {ledger::agreement_key(agreement, version), ledger::terms_key(agreement, version)}) {
      const auto stored = read<ledger::proto::AgreementVersionState>(backend_, key);
      if (stored && stored->has_terms()) return stored->terms();
    }
    return std::nullopt;
  }

  const Backend& backend_;
};

// Payees of the royalties that the terms pay, directly or not, under the upstream versions that had not been replaced
// before the terms took effect.
Oids upstream_payees(const ExecutedAgreements& agreements, const ledger::RevenueAgreement& terms) {
  Oids payees;
  std::set<std::string> seen = ledger::royalty_products_of(terms);
  std::size_t visited = 0;
  for (std::deque<std::string> open(seen.begin(), seen.end()); !open.empty(); open.pop_front()) {
    const auto governing = agreements.governing(open.front());
    if (!governing) continue;
    const std::string name = ledger::agreement_name(*governing);
    const ledger::proto::AgreementState* state = agreements.state(name);
    if (state == nullptr) continue;
    std::int64_t number = std::max(1U, ledger::last_version_before(*state, terms.effective_from_s));
    while (const ledger::RevenueAgreement* version = agreements.version(name, number++)) {
      if (++visited > kUpstreamVersionsMax) return payees;
      const ledger::RevenueAgreement onward = ledger::with_list(*version, true);
      payees.merge(ledger::payees_of(onward));
      for (const std::string& product : ledger::royalty_products_of(onward)) {
        if (seen.insert(product).second) open.push_back(product);
      }
    }
  }
  return payees;
}

Oids holders_of_right_o(const Backend& backend, const std::string& product) {
  Oids holders;
  const auto right =
      read<ledger::proto::RightState>(backend, ledger::right_key(ledger::short_id(product), 'O'));
  if (!right) return holders;
  for (const ledger::proto::Holder& holder : right->holders()) holders.insert(holder.oid());
  return holders;
}

// Whether the exchange's latest listing of the product has not been withdrawn or expired.
bool lists_product(const Backend& backend, const std::string& exchange, const std::string& product) {
  const auto taken = read<ledger::proto::UniqueState>(backend, ledger::latest_listing_key(product, exchange));
  const auto listing = taken ? read<ledger::proto::ListingState>(backend, taken->subject()) : std::nullopt;
  return listing && (listing->status() == ledger::proto::LISTING_STATUS_LISTED ||
                     listing->status() == ledger::proto::LISTING_STATUS_SUSPENDED);
}

}  // namespace

bool is_reader_of_terms(const Backend& backend, const Caller& caller, const SubjectKey& key) {
  const auto id = agreement_in_key(key);
  if (!id || !is_stored(backend, key)) return false;
  const std::string_view rest = std::string_view(key).substr(key.find('/', key.find('/') + 1) + 1);
  const auto number =
      static_cast<std::int64_t>(crypto::u64_from_decimal(rest.substr(0, rest.find('/'))).value());
  const ExecutedAgreements agreements(backend);
  const ledger::RevenueAgreement* terms = agreements.version(ledger::agreement_name(*id), number);
  if (terms == nullptr) return false;

  Oids readers = ledger::payees_of(*terms);
  if (!terms->guaranteed_at.empty()) readers.insert(terms->guaranteed_at);
  const ledger::proto::AgreementState& state = *agreements.state(terms->id);
  if (number > state.versions_over() || number == state.versions_size()) {
    if (caller.is_exchange() && lists_product(backend, caller.oid(), state.product())) return true;
    readers.merge(holders_of_right_o(backend, state.product()));
  }
  return caller.may_read(readers) || caller.may_read(upstream_payees(agreements, *terms));
}

std::vector<SubjectKey> terms_disclosed_by(const Backend& backend, const SubjectKey& key) {
  std::vector<SubjectKey> found;
  const auto add = [&](const ShortId& agreement, std::uint32_t version) {
    if (SubjectKey terms = ledger::terms_key(agreement, version); is_stored(backend, terms))
      found.push_back(std::move(terms));
  };
  const ledger::SubjectKind kind = ledger::kind_of(key);
  if (kind == ledger::SubjectKind::kEvent && key.find('/') != key.rfind('/')) {
    for (std::size_t end = key.size(); end != SubjectKey::npos; end = key.rfind('.', end - 1)) {
      if (const auto node = read<ledger::proto::EventNodeState>(backend, key.substr(0, end)))
        add(ledger::short_id(node->agreement()), node->version());
    }
  } else if (kind == ledger::SubjectKind::kCounter) {
    const auto id = agreement_in_key(key);
    if (!id) return found;
    const auto state = read<ledger::proto::AgreementState>(backend, ledger::agreement_key(*id));
    for (int version = 1; state && version <= state->versions_size(); ++version)
      add(*id, static_cast<std::uint32_t>(version));
  }
  return found;
}

std::optional<SubjectKey> terms_replaced_by(const Backend& backend, const ledger::proto::Record& record) {
  constexpr std::uint32_t kAgreementType = 26;
  ledger::proto::Agreement body;  // both versions of the record have the same field numbers
  if (record.type() != kAgreementType || !body.ParseFromString(record.body())) return std::nullopt;
  if (body.register_().agreement().size() != ShortId::kSize) return std::nullopt;
  const ShortId id = ledger::short_id(body.register_().agreement());
  const auto state = read<ledger::proto::AgreementState>(backend, ledger::agreement_key(id));
  if (!state) return std::nullopt;
  const SubjectKey terms = ledger::terms_key(id, state->versions_size());
  return is_stored(backend, terms) ? std::optional(terms) : std::nullopt;
}

}  // namespace circula::node::api
