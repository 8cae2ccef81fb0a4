#include "ledger/restrictions.h"

#include <fmt/core.h>

#include "crypto/encoding.h"
#include "ledger/assets/product_lineage.h"
#include "ledger/chain_context.h"
#include "ledger/families.h"
#include "ledger/format/membership.h"
#include "ledger/market/listing.h"

namespace circula::ledger {
namespace {

struct SaleCheck {
  ShortId title;
  std::uint32_t version = 0;
  Result<void> outcome;
};

Result<SaleCheck> run_sale_check(Execution& execution, const SubjectKey& key) {
  const auto kind = find_kind(key);
  const auto id = crypto::fixed_from_hex<ShortId>(key.substr(key.find('/') + 1));
  if (!id || (kind != SubjectKind::kAsset && kind != SubjectKind::kProduct && kind != SubjectKind::kListing))
    return error(Code::E_REQUEST, fmt::format("{} is not an asset, product or listing", key));
  if (!execution.exists(key)) return error(Code::E_NOT_FOUND, fmt::format("{} does not exist", key));
  if (kind == SubjectKind::kAsset) return SaleCheck{*id, 0, check_not_frozen(execution, *id, {})};
  if (kind == SubjectKind::kProduct) {
    const std::uint32_t newest = execution.read<proto::ProductState>(key)->versions();
    return SaleCheck{*id, newest, check_ancestors(execution, *id, newest, {})};
  }
  const auto listing = execution.read<proto::ListingState>(key);
  return SaleCheck{short_id(listing->product()), listing->product_version(),
                   check_saleable(execution, *listing, {})};
}

}  // namespace

Result<std::vector<Restriction>> find_restrictions(const Genesis& genesis, SubjectReader read,
                                                   std::uint64_t time_ms,
                                                   std::span<const SubjectKey> subjects) try {
  BlockState state(std::move(read));
  const auto voters = read_config<proto::Configuration>(state, "voters");
  if (!voters) return voters.error();
  const Rules* rules = rule_book().find(rules_of(*voters));
  if (rules == nullptr)
    return error(Code::E_FORMAT_VERSION, fmt::format("unknown rules version {}", rules_of(*voters)));
  auto chain = read_chain_context(state, genesis, *rules);
  if (!chain) return chain.error();
  chain->time_ms = time_ms;
  std::vector<Restriction> found;
  for (const SubjectKey& key : subjects) {
    Execution execution(state, *chain, {.time_ms = time_ms});
    const auto sale = run_sale_check(execution, key);
    if (!sale) return sale.error();
    if (sale->outcome) continue;
    const Error refusal = sale->outcome.error();
    found.push_back(
        {key, refusal,
         refusal.code == Code::E_FROZEN ? find_freeze(execution, sale->title, sale->version) : std::nullopt});
  }
  return found;
} catch (const StorageFault& fault) {
  return fault.error;
}

}  // namespace circula::ledger
