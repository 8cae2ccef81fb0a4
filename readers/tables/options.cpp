#include "readers/tables/options.h"

#include <algorithm>

#include "crypto/try.h"
#include "crypto/utf8.h"
#include "ledger/values/currency.h"
#include "readers/tables/refusal.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::tables {
namespace {

bool belongs_to(std::string_view table, const std::string& meaning) {
  if (table == "currencies") return ledger::currency_decimals(meaning).has_value();
  return std::ranges::count(meanings_of(table), meaning) > 0;
}

}  // namespace

std::string Options::meaning(std::string_view table, std::string_view text) const {
  for (const auto& [word, given] : meanings) {
    if (normalized(word) == normalized(text) && belongs_to(table, given)) return given;
  }
  return table == "currencies" ? currency_named(text) : find_word(table, text).meaning;
}

bool Options::ignores(std::string_view text) const {
  return std::ranges::any_of(meanings, [text](const auto& one) {
    return one.second == "ignore" && normalized(one.first) == normalized(text);
  });
}

Error invalid_option(std::string_view option, const UserMessage& expected, const std::string& found) {
  return error(Code::E_USAGE, UserMessage("--{} requires {}, not {}", option, expected, excerpt(found)));
}

Result<void> check_choice(std::string option, const std::string& value) {
  CIRCULA_TRY(check_utf8(value));
  std::ranges::replace(option, '-', '_');
  const auto choices = choices_of(option);
  if (value.empty() || choices.empty() || std::ranges::count(choices, value) > 0) return {};
  std::ranges::replace(option, '_', '-');
  return invalid_option(option, UserMessage("one of {}", excerpts(choices)), value);
}

Result<void> check_options(const Options& options) {
  for (const auto& [option, value] : kTextOptions) {
    CIRCULA_TRY(check_choice(option, options.*value));
  }
  for (const auto& [text, meaning] : options.meanings) {
    if (meaning != "ignore" && !belongs_to("directions", meaning) && !belongs_to("statuses", meaning) &&
        !belongs_to("currencies", meaning))
      return invalid_option("meaning", "credit, debit, booked, unbooked, ignore or a currency code", meaning);
  }
  return {};
}

Result<void> check_utf8(std::string_view text) {
  if (crypto::is_utf8(text)) return {};
  return error(Code::E_USAGE, "an option is not valid UTF-8; set the terminal's encoding to UTF-8");
}

}  // namespace circula::cli::tables
