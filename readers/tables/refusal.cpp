#include "readers/tables/refusal.h"

#include <fmt/core.h>

#include <boost/json.hpp>

#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "client/text/terms.h"
#include "client/text/web_files.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::tables {
namespace {

std::string location_text(const Location& where) {
  const std::string column = excerpt(where.column);
  if (where.column.empty()) return where.is_entry ? tr("camt entry {}", where.row) : tr("row {}", where.row);
  if (where.row == 0) return where.is_entry ? tr("element {}", column) : tr("column {}", column);
  return where.is_entry ? tr("entry {}, element {}", where.row, column)
                        : tr("row {}, column {}", where.row, column);
}

// Unlike other errors, a refusal is built in the output language, because its translations are shared with the
// web UI and are not in the catalogue. It is never stored, and --json selects English.
std::string refusal_text(std::string_view problem, const Location& where, const std::string& value,
                         const std::string& detail, bool names_options) {
  static const auto problems = boost::json::parse(web_file("reconciliation/problems.json").value());
  const boost::json::object& texts = problems.at(problem).as_object();
  const bool is_chinese = output_language() == Language::kChinese;
  std::string text(texts.at(is_chinese ? "zh" : "en").as_string());
  if (const auto* fix = texts.if_contains(is_chinese ? "command_zh" : "command");
      fix != nullptr && names_options)
    text += (is_chinese ? "" : " ") + std::string(fix->as_string());
  return fmt::format(fmt::runtime(text), fmt::arg("value", value), fmt::arg("detail", detail),
                     fmt::arg("row", where.row), fmt::arg("column", excerpt(where.column)),
                     fmt::arg("role", where.role));
}

std::string located(const Location& where, const std::string& text) {
  return where.row == 0 && where.column.empty() ? text : with_label(location_text(where), text);
}

}  // namespace

Refusal::Refusal(std::string_view problem, const Location& where, const std::string& value,
                 const std::string& detail)
    : std::runtime_error(located(where, refusal_text(problem, where, value, detail, true))),
      problem_(problem),
      cause_(refusal_text(problem, where, value, detail, true)),
      plain_message_(located(where, refusal_text(problem, where, value, detail, false))) {}

Refusal Refusal::without_options() const {
  Refusal plain = *this;
  static_cast<std::runtime_error&>(plain) = std::runtime_error(plain_message_);
  return plain;
}

std::string excerpt(std::string_view text) {
  constexpr std::size_t kCharactersMax = 60;
  std::size_t characters = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const bool starts_character = (static_cast<unsigned char>(text[at]) & 0xC0U) != 0x80U;
    if (starts_character && ++characters > kCharactersMax) return quoted_text(text.substr(0, at)) + "…";
  }
  return quoted_text(text);
}

std::string excerpts(const std::vector<std::string>& texts) {
  constexpr std::size_t kTextsMax = 20;
  std::string list;
  for (std::size_t at = 0; at < std::min(texts.size(), kTextsMax); ++at)
    list += (at == 0 ? "" : ", ") + excerpt(texts[at]);
  return texts.size() > kTextsMax ? list + ", …" : list;
}

void check_limit(std::string_view name, std::size_t count, const Location& where) {
  if (count > limit(name)) throw Refusal(name, where, std::to_string(limit(name)));
}

}  // namespace circula::cli::tables
