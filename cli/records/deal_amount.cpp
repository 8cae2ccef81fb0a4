#include "cli/records/deal_amount.h"

#include <fmt/core.h>
#include <boost/json.hpp>

#include "cli/shell/amount.h"

namespace circula::cli {

Result<std::uint64_t> amount_of_deal(Names& names, const std::string& deal, const std::string& text,
                                     bool allows_zero) {
  const auto kind = subject_kind(deal);
  if (!kind) return kind.error();
  const auto fields = names.fields(*kind + "/" + deal);
  if (!fields) return fields.error();
  const std::string currency = text_at(*fields, "currency");
  if (allows_zero && text == "0") return std::uint64_t{0};
  if (text.find_first_of(". ") == std::string::npos) {
    return error(
        Code::E_USAGE,
        fmt::format("the amount \"{}\" is ambiguous; add the currency (\"{} {}\") or all decimal places",
                    text, text, currency));
  }
  const auto minor = parse_amount(text, currency, allows_zero);
  if (!minor) return minor.error();
  return static_cast<std::uint64_t>(*minor);
}

}  // namespace circula::cli
