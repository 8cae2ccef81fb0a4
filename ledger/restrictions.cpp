#include "ledger/restrictions.h"

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/agreements/agreement_lookup.h"
#include "ledger/assets/freeze_scope.h"
#include "ledger/assets/product_lineage.h"
#include "ledger/chain_context.h"
#include "ledger/hazards/hazards.h"
#include "ledger/market/listing.h"

namespace circula::ledger {
namespace {

Result<ShortId> find_saleable_object(Execution& execution, const SubjectKey& key) {
  const auto kind = find_kind(key);
  const auto id = crypto::fixed_from_hex<ShortId>(key.substr(key.find('/') + 1));
  if (!id || (kind != SubjectKind::kAsset && kind != SubjectKind::kProduct && kind != SubjectKind::kListing))
    return error(Code::E_REQUEST, UserMessage("{} is not an asset, product or listing", key));
  if (!execution.exists(key)) return error(Code::E_NOT_FOUND, UserMessage("{} does not exist", key));
  return *id;
}

Result<void> run_sale_check(Execution& execution, const SubjectKey& key, const ShortId& id) {
  if (kind_of(key) == SubjectKind::kAsset) {
    CIRCULA_TRY(execution.permit(Action::kSell, Target::newest(id), {}));
    return check_clean_lineage(execution, Target::title(id), {});
  }
  if (kind_of(key) == SubjectKind::kProduct)
    return check_ancestors(execution, Action::kSell, id,
                           execution.must_read<proto::ProductState>(key).versions(), {});
  const auto listing = execution.must_read<proto::ListingState>(key);
  CIRCULA_TRY(check_saleable(execution, listing, {}));
  if (const auto hazard =
          frozen_data_hazard(execution, short_id(listing.product()), listing.product_version()))
    return hazard->as_error();
  return {};
}

}  // namespace

Result<std::vector<Restriction>> find_restrictions(const Genesis& genesis, SubjectReader read,
                                                   std::uint64_t time_ms,
                                                   std::span<const SubjectKey> subjects,
                                                   const RuleBook& book) try {
  BlockState state(std::move(read));
  CIRCULA_TRY(const auto chain, read_current_context(state, genesis, book, time_ms));
  std::vector<Restriction> found;
  for (const SubjectKey& key : subjects) {
    Execution execution(state, chain, {.time_ms = time_ms});
    CIRCULA_TRY(const ShortId id, find_saleable_object(execution, key));
    Result<void> sale;
    if (contain("restrictions", [&] { sale = run_sale_check(execution, key, id); })) {
      found.push_back({key, rule_fault_error(), std::nullopt});
    } else if (!sale) {
      found.push_back({key, sale.error(), execution.veto_cause()});
    }
  }
  return found;
} catch (const StorageFault& fault) {
  return fault.error;
}

Result<std::optional<Hazard>> find_unconfirmed_payees(const Genesis& genesis, SubjectReader read,
                                                      const LogIndex& index, std::uint64_t time_ms,
                                                      const ShortId& agreement) try {
  BlockState state(std::move(read));
  CIRCULA_TRY(const auto chain, read_current_context(state, genesis, rule_book(), time_ms));
  Execution execution(state, chain, {.time_ms = time_ms});
  std::optional<Hazard> hazard;
  // A confirmation that is registered for a later day needs no further action.
  const auto check = [&] {
    const auto versions = execution.must_read<proto::AgreementState>(agreement_key(agreement));
    if (version_in_force(versions, execution.time_s()) != 0)
      hazard = former_holder_hazard(execution, {state, index}, agreement, versions.versions_size());
  };
  if (contain("restrictions", check)) return rule_fault_error();
  return hazard;
} catch (const StorageFault& fault) {
  return fault.error;
}

Result<std::vector<ShortId>> find_freezes(const Genesis& genesis, SubjectReader read, std::uint64_t time_ms,
                                          const SubjectKey& title) try {
  BlockState state(std::move(read));
  CIRCULA_TRY(const auto chain, read_current_context(state, genesis, rule_book(), time_ms));
  Execution execution(state, chain, {.time_ms = time_ms});
  CIRCULA_TRY(const ShortId id, find_saleable_object(execution, title));
  std::vector<ShortId> orders;
  const auto collect = [&] {
    for (const StandingOrder& order : covering_orders(execution, id)) orders.push_back(order.id);
  };
  if (contain("restrictions", collect)) return rule_fault_error();
  return orders;
} catch (const StorageFault& fault) {
  return fault.error;
}

}  // namespace circula::ledger
