#include "cli/reconcile/refusal.h"

#include <boost/json.hpp>
#include <map>

#include "cli/reconcile/vocabulary.h"
#include "cli/shell/quoted_text.h"
#include "cli/shell/web_files.h"

namespace circula::cli::bank {
namespace {

std::string refusal_message(std::string_view problem, const Location& where, const std::string& value) {
  static const auto problems = boost::json::parse(web_file("reconciliation/problems.json").value());
  const boost::json::object& texts = problems.at(problem).as_object();
  std::string text(texts.at("en").as_string());
  if (const auto* fix = texts.if_contains("command")) text += " " + std::string(fix->as_string());

  const std::map<std::string, std::string> fields{{"{value}", value},
                                                  {"{row}", std::to_string(where.row)},
                                                  {"{column}", excerpt(where.column)},
                                                  {"{role}", std::string(where.role)}};
  for (std::size_t at = text.find('{'); at != std::string::npos; at = text.find('{', at)) {
    const std::string name = text.substr(at, text.find('}', at) + 1 - at);
    text.replace(at, name.size(), fields.at(name));
    at += fields.at(name).size();
  }

  std::string place = where.row == 0 ? "" : (where.is_entry ? "entry " : "row ") + std::to_string(where.row);
  if (!place.empty() && !where.column.empty()) place += ", ";
  if (!where.column.empty()) place += (where.is_entry ? "element " : "column ") + excerpt(where.column);
  return place.empty() ? text : place + ": " + text;
}

}  // namespace

Refusal::Refusal(std::string_view problem, const Location& where, const std::string& value)
    : std::runtime_error(refusal_message(problem, where, value)) {}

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

}  // namespace circula::cli::bank
