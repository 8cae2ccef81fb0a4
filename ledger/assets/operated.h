// The subjects of authorised operation, as products, sales and refunds read and update them. Record 32 and its guards
// are in ledger/operations/. For an ordinary title, each function costs one read, and none before rules 3.
//
// Invariants
//  1. a product belongs to at most one operation, from its first version on and permanently;
//  2. a product can be registered from an operation's resource only by that operation's operator;
//  3. operation_year/ totals every settlement and refund of the operation's products (I34).
#pragma once

#include "ledger/assets/operated.pb.h"
#include "ledger/state/execution.h"

namespace circula::ledger {

inline constexpr std::uint16_t kEffectOperation = 3201;
inline constexpr std::uint16_t kEffectOperated = 3202;
inline constexpr std::uint16_t kEffectOperationProduct = 3203;
inline constexpr std::uint16_t kEffectRevenueCap = 3204;
inline constexpr std::uint16_t kEffectOperationIncome = 3205;

// Empty unless the title is a resource or a product of an operation.
[[nodiscard]] std::optional<proto::OperatedState> operated_title(Execution& execution, const ShortId& title);
// Empty unless the title is a product of an operation.
[[nodiscard]] std::optional<proto::OperatedState> operated_product(Execution& execution,
                                                                   const ShortId& title);

// REQUIRES: the operation exists.
[[nodiscard]] proto::OperationState operation_of(Execution& execution, const std::string& id);
[[nodiscard]] proto::OperationYearState operation_year_of(Execution& execution, const std::string& id,
                                                          std::uint32_t year);

// Assigns a new product to the operation of its inputs, and keeps later versions within it.
// REQUIRES: the guards have permitted the maker to derive from each input.
[[nodiscard]] Result<void> assign_to_operation(Execution& execution, const ShortId& product,
                                               std::uint32_t version, const std::string& maker,
                                               const proto::ProductDescription& description,
                                               const std::string& field);

// E_CURRENCY if the product belongs to an operation with another currency.
[[nodiscard]] Result<void> check_operation_currency(Execution& execution, const ShortId& product,
                                                    const std::string& currency, const std::string& field);

// E_AMOUNT if a reported settlement would use more than half of the year's total. It moves no money, so it could otherwise
// saturate the total and hide later income.
[[nodiscard]] Result<void> check_reported_income(Execution& execution, const ShortId& product,
                                                 std::int64_t amount_minor, const std::string& field);

// Adds a settlement, or a refund if the amount is negative, to the current year. At most one call per record.
void count_operation_income(Execution& execution, const ShortId& product, std::int64_t amount_minor);

}  // namespace circula::ledger
