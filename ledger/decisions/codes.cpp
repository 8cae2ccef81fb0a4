// What lists of currencies and regions have had since this program was made.
#include <algorithm>

#include "ledger/decisions/matter.h"
#include "ledger/state/registry.h"
#include "ledger/values/classification_code.h"

namespace circula::ledger {
namespace {

proto::AddedCodes codes_now(Execution& execution) {
  return execution.read<proto::AddedCodes>(config_key("codes")).value_or(proto::AddedCodes());
}

}  // namespace

Result<void> check_currency_addition(Execution& execution, const proto::CurrencyAddition& addition) {
  const std::string& code = addition.code();
  if (code.size() != 3 || !std::ranges::all_of(code, [](char c) { return c >= 'A' && c <= 'Z'; }))
    return error(Code::E_FORMAT, "the currency code must be 3 capital letters", "currency.code");
  if (addition.decimals() > 4)
    return error(Code::E_FORMAT,
                 UserMessage("a currency must have 0 to 4 decimals, not {}", addition.decimals()),
                 "currency.decimals");
  const proto::AddedCodes added = codes_now(execution);
  if (CodeBook(execution.rules().number(), added).decimals(code))
    return error(Code::E_DUPLICATE, UserMessage("{} is already a current or former currency code", code),
                 "currency.code");
  return check_room(added, "currency");
}

void add_currency(Execution& execution, const proto::CurrencyAddition& addition) {
  proto::AddedCodes codes = codes_now(execution);
  proto::AddedCurrency& added = *codes.add_currencies();
  added.set_code(addition.code());
  added.set_decimals(addition.decimals());
  std::ranges::sort(*codes.mutable_currencies(), {}, &proto::AddedCurrency::code);
  execution.change(config_key("codes"), kEffectCodes, codes, codes);
}

Result<void> check_region_addition(Execution& execution, const proto::RegionAddition& addition) {
  const std::uint32_t rules = execution.rules().number();
  if (auto good = check_region(rules, addition.code(), "region.code"); !good) return good;
  if (auto good = check_region(rules, addition.within(), "region.within"); !good) return good;
  if (addition.code().empty() || addition.within().empty())
    return error(Code::E_FORMAT, "both the region and its parent region are required", "region");
  const proto::AddedCodes added = codes_now(execution);
  const CodeBook codes(rules, added);
  if (codes.region_lies_within(addition.code(), addition.within()))
    return error(Code::E_DUPLICATE,
                 UserMessage("region {} is already within {}", addition.code(), addition.within()),
                 "region.within");
  if (codes.region_lies_within(addition.within(), addition.code()))
    return error(
        Code::E_FORMAT,
        UserMessage("region {} is within {} and cannot also contain it", addition.within(), addition.code()),
        "region.within");
  return check_room(added, "region");
}

void add_region(Execution& execution, const proto::RegionAddition& addition) {
  proto::AddedCodes codes = codes_now(execution);
  proto::AddedRegion& added = *codes.add_regions();
  added.set_code(addition.code());
  added.set_within(addition.within());
  std::ranges::sort(*codes.mutable_regions(), {}, [](const proto::AddedRegion& region) {
    return std::pair(region.code(), region.within());
  });
  execution.change(config_key("codes"), kEffectCodes, codes, codes);
}

}  // namespace circula::ledger
