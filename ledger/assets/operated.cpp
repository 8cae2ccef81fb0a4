#include "ledger/assets/operated.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/state/registry.h"
#include "ledger/values/apportion.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

constexpr int kOperationProductsMax = 256;

std::uint32_t current_year(const Execution& execution) {
  return static_cast<std::uint32_t>(civil_date(day_of(execution.time_s())).year);
}

// Returns the operation's id, or an empty string if no input is a resource of one.
Result<std::string> operation_of_inputs(Execution& execution, const std::string& maker,
                                        const proto::ProductDescription& description,
                                        const std::string& field) {
  std::string found;
  for (const proto::ProductInput& input : description.inputs()) {
    const auto resource = operated_title(execution, short_id(input.subject()));
    if (!resource) continue;
    const auto row = std::ranges::find(resource->operators(), maker, &proto::ResourceOperator::operator_);
    if (row == resource->operators().end()) continue;
    if (!found.empty() && found != row->operation_id())
      return error(Code::E_PUBLIC_ASSET, "a product cannot combine the resources of different operations",
                   field);
    found = row->operation_id();
  }
  return found;
}

Result<void> add_operated_product(Execution& execution, const std::string& id, const ShortId& product,
                                  proto::ProductUnit unit, const std::string& field) {
  proto::OperationState operation = operation_of(execution, id);
  if (operation.products_size() >= kOperationProductsMax)
    return error(Code::E_LIMIT,
                 UserMessage("an operation can have at most {} products", kOperationProductsMax), field);
  proto::OperationProductAdded added;
  added.set_product(std::string(product.text()));
  operation.add_products(added.product());
  execution.change(operation_key(short_id(id)), kEffectOperationProduct, added, operation);
  proto::OperatedState operated;
  operated.set_operation_id(id);
  operated.set_unit(unit);
  operated.set_currency(operation.currency());
  execution.change(operated_key(product), kEffectOperated, operated, operated);
  return {};
}

}  // namespace

std::optional<proto::OperatedState> operated_title(Execution& execution, const ShortId& title) {
  if (!execution.rules().has(Feature::kOperations)) return std::nullopt;
  return execution.read<proto::OperatedState>(operated_key(title));
}

std::optional<proto::OperatedState> operated_product(Execution& execution, const ShortId& title) {
  auto operated = operated_title(execution, title);
  if (operated && operated->operation_id().empty()) operated.reset();
  return operated;
}

proto::OperationState operation_of(Execution& execution, const std::string& id) {
  return execution.must_read<proto::OperationState>(operation_key(short_id(id)));
}

proto::OperationYearState operation_year_of(Execution& execution, const std::string& id, std::uint32_t year) {
  if (auto stored = execution.read<proto::OperationYearState>(operation_year_key(short_id(id), year)))
    return *std::move(stored);
  proto::OperationYearState state;
  state.set_operation_id(id);
  state.set_year(year);
  state.set_currency(operation_of(execution, id).currency());
  return state;
}

Result<void> assign_to_operation(Execution& execution, const ShortId& product, std::uint32_t version,
                                 const std::string& maker, const proto::ProductDescription& description,
                                 const std::string& field) {
  const std::string inputs = field + ".inputs";
  CIRCULA_TRY(const auto operation, operation_of_inputs(execution, maker, description, inputs));
  if (version == 1) {
    if (operation.empty()) return {};
    return add_operated_product(execution, operation, product, description.unit(), inputs);
  }
  const auto operated = operated_title(execution, product);
  if (!operation.empty() && (!operated || operated->operation_id() != operation))
    return error(Code::E_PUBLIC_ASSET,
                 UserMessage("the product does not belong to {}; register a new product to use its resources",
                             object_text(ObjectKind::kOperation, short_id(operation))),
                 inputs);
  if (!operated || operated->unit() == description.unit()) return {};
  return error(Code::E_PRICE_GUIDE, "the unit of sale cannot change, because the price cap refers to it",
               field + ".unit");
}

Result<void> check_operation_currency(Execution& execution, const ShortId& product,
                                      const std::string& currency, const std::string& field) {
  const auto operated = operated_product(execution, product);
  if (!operated || operated->currency() == currency) return {};
  return error(Code::E_CURRENCY,
               UserMessage("the currency must be {}, as in the operation", operated->currency()), field);
}

Result<void> check_reported_income(Execution& execution, const ShortId& product, std::int64_t amount_minor,
                                   const std::string& field) {
  const auto operated = operated_product(execution, product);
  if (!operated) return {};
  const std::int64_t settled_minor =
      operation_year_of(execution, operated->operation_id(), current_year(execution)).settled_minor();
  if (settled_minor + amount_minor <= kAmountMax / 2) return {};
  return error(Code::E_AMOUNT, "the operation's income for this year is too large for another reported deal",
               field);
}

void count_operation_income(Execution& execution, const ShortId& product, std::int64_t amount_minor) {
  const auto operated = operated_product(execution, product);
  if (!operated) return;
  const std::uint32_t year = current_year(execution);
  proto::OperationYearState state = operation_year_of(execution, operated->operation_id(), year);
  // The totals saturate, because a refusal would strand the buyer's money.
  if (amount_minor > 0) {
    state.set_settled_minor(std::min(state.settled_minor() + amount_minor, kAmountMax));
  } else {
    state.set_refunded_minor(std::min(state.refunded_minor() - amount_minor, kAmountMax));
  }
  proto::OperationIncome income;
  income.set_product(std::string(product.text()));
  income.set_currency(state.currency());
  income.set_amount_minor(amount_minor);
  execution.change(operation_year_key(short_id(state.operation_id()), year), kEffectOperationIncome, income,
                   state);
}

}  // namespace circula::ledger
