#include "readers/tables/vocabulary.h"

#include <re2/re2.h>

#include <algorithm>
#include <boost/json.hpp>
#include <map>

#include "client/text/typed_text.h"
#include "client/text/web_files.h"
#include "ledger/values/currency.h"

namespace circula::cli::tables {
namespace {

const boost::json::value& vocabulary() {
  static const boost::json::value all =
      boost::json::parse(web_file("reconciliation/vocabulary.json").value());
  return all;
}

const boost::json::object& section(std::string_view name) { return vocabulary().at(name).as_object(); }

std::vector<std::string_view> split(std::string_view text, char separator) {
  std::vector<std::string_view> parts;
  for (std::size_t from = 0; from < text.size();) {
    const std::size_t end = std::min(text.find(separator, from), text.size());
    if (end > from) parts.push_back(text.substr(from, end - from));
    from = end + 1;
  }
  return parts;
}

constexpr std::size_t kChineseCharacterBytes = 3;

// All forms of the text's first character, starting with the simplified one. Empty if it has only one.
std::string_view character_forms(std::string_view text) {
  static const auto all = [] {
    std::map<std::string_view, std::string_view> by_character;
    for (const std::string_view forms : split(vocabulary().at("scripts").as_string(), '|')) {
      for (std::size_t at = 0; at < forms.size(); at += kChineseCharacterBytes)
        by_character.emplace(forms.substr(at, kChineseCharacterBytes), forms);
    }
    return by_character;
  }();
  if (static_cast<unsigned char>(text.front()) < 0xE0U) return {};
  const auto found = all.find(text.substr(0, kChineseCharacterBytes));
  return found == all.end() ? std::string_view() : found->second;
}

std::string in_either_script(std::string_view pattern) {
  std::string result;
  for (bool is_in_class = false; !pattern.empty();) {
    const std::string forms(character_forms(pattern));
    const std::size_t size = !forms.empty() ? kChineseCharacterBytes : (pattern.front() == '\\' ? 2 : 1);
    if (pattern.front() == '[' || pattern.front() == ']') is_in_class = pattern.front() == '[';
    result +=
        forms.empty() ? std::string(pattern.substr(0, size)) : (is_in_class ? forms : "[" + forms + "]");
    pattern.remove_prefix(size);
  }
  return result;
}

const RE2& compiled(std::string_view pattern) {
  static const auto all = [] {
    std::map<std::string, RE2, std::less<>> patterns;
    for (const auto& [name, text] : section("patterns"))
      patterns.try_emplace(name, in_either_script(text.as_string()));
    return patterns;
  }();
  return all.at(std::string(pattern));
}

}  // namespace

std::string normalized(std::string_view text) {
  std::string result;
  // Most cells are one ASCII word, which needs no Unicode tables.
  if (std::ranges::all_of(text, [](char c) { return c > ' ' && c <= '~'; })) {
    for (const char c : text) result += c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
    return result;
  }
  const std::string spaced = typed_name(text);
  for (const std::string_view word : split(spaced, ' ')) {
    if (const std::string form = one_form(word); !form.empty()) result += (result.empty() ? "" : " ") + form;
  }
  return result;
}

std::string word_key(std::string_view text) {
  std::string key = normalized(text);
  std::erase_if(key, [](char c) { return std::string_view(" -_./:*").find(c) != std::string_view::npos; });
  return key;
}

std::string simplified(std::string_view text) {
  std::string result(text);
  for (std::size_t at = 0; at < text.size(); ++at)
    character_forms(text.substr(at)).copy(&result[at], kChineseCharacterBytes);
  return result;
}

Word find_word(std::string_view table, std::string_view text) {
  static const auto tables = [] {
    std::map<std::string_view, std::map<std::string, Word>> all;
    for (const char* name : {"headings", "directions", "statuses", "currencies", "labels", "months", "scales",
                             "measures", "encodings", "built_in_formats"}) {
      for (const auto& [meaning, list] : section(name)) {
        std::size_t rank = 0;
        for (const std::string_view word : split(list.as_string(), '|'))
          all[name].emplace(word_key(word), Word{meaning, rank++});
      }
    }
    return all;
  }();
  const auto& words = tables.at(table);
  const auto found = words.find(simplified(word_key(text)));
  return found == words.end() ? Word{} : found->second;
}

std::vector<std::string> meanings_of(std::string_view table) {
  std::vector<std::string> meanings;
  for (const auto& entry : section(table)) meanings.emplace_back(entry.key());
  return meanings;
}

std::string currency_named(std::string_view text) {
  std::string code = word_key(text);
  return ledger::currency_decimals(code) ? code : find_word("currencies", text).meaning;
}

bool denotes_currency(std::string_view text, const std::string& currency) {
  if (currency_named(text) == currency) return true;
  const auto* symbols = section("symbols").if_contains(currency);
  return symbols != nullptr &&
         std::ranges::count(split(symbols->as_string(), '|'), word_key(text), word_key) > 0;
}

bool matches(std::string_view pattern, std::string_view text) {
  return RE2::PartialMatch({text.data(), text.size()}, compiled(pattern));
}

std::vector<std::string> captures(std::string_view pattern, std::string_view text) {
  const RE2& expression = compiled(pattern);
  const int count = expression.NumberOfCapturingGroups() + 1;
  std::vector<re2::StringPiece> groups(static_cast<std::size_t>(count));
  if (!expression.Match({text.data(), text.size()}, 0, text.size(), RE2::UNANCHORED, groups.data(), count))
    return {};
  std::vector<std::string> texts;
  for (std::size_t at = 1; at < groups.size(); ++at) texts.emplace_back(groups[at].begin(), groups[at].end());
  return texts;
}

std::vector<std::string> all_matches(std::string_view pattern, std::string_view text) {
  std::vector<std::string> found;
  re2::StringPiece rest(text.data(), text.size());
  for (std::string group; RE2::FindAndConsume(&rest, compiled(pattern), &group);) found.push_back(group);
  return found;
}

std::size_t limit(std::string_view name) { return section("limits").at(name).to_number<std::size_t>(); }

std::vector<std::string> choices_of(std::string_view setting) {
  const auto* choices = section("choices").if_contains(setting);
  return choices == nullptr ? std::vector<std::string>()
                            : boost::json::value_to<std::vector<std::string>>(*choices);
}

}  // namespace circula::cli::tables
