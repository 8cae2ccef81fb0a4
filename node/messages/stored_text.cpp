#include "node/messages/stored_text.h"

#include <algorithm>
#include <optional>
#include <set>
#include <unordered_map>

#include "node/messages/catalogue.h"

namespace circula::node {
namespace {

using MessageValues = std::vector<std::string_view>;
using CatalogueEntry = Catalogue::Entries::value_type;

constexpr std::string_view kPlaceholder = "{}";
constexpr std::string_view kMessageSeparators[] = {": ", "; ", "\n"};

std::set<std::string_view> english_words(std::string_view text) {
  const auto is_letter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
  std::set<std::string_view> words;
  for (const char* end = text.begin(); end != text.end();) {
    const char* begin = std::find_if(end, text.end(), is_letter);
    end = std::find_if_not(begin, text.end(), is_letter);
    if (begin != end) words.emplace(begin, end);
  }
  return words;
}

// Files each identifier with arguments under its rarest word, so that a text is compared with only a few.
std::multimap<std::string_view, const CatalogueEntry*> index_by_rarest_word() {
  std::unordered_map<std::string_view, int> uses;
  for (const auto& [id, translation] : chinese_catalogue().entries()) {
    for (const std::string_view word : english_words(id)) ++uses[word];
  }
  std::multimap<std::string_view, const CatalogueEntry*> index;
  for (const CatalogueEntry& entry : chinese_catalogue().entries()) {
    const std::string& id = entry.first;
    if (id.find(kPlaceholder) == std::string::npos) continue;
    std::set<std::string_view> words = english_words(id);
    // A word that touches an argument merges with it in the text.
    std::erase_if(words, [&](std::string_view word) {
      const auto at = static_cast<std::size_t>(word.data() - id.data());
      return (at > 0 && id[at - 1] == '}') || id[at + word.size()] == '{';
    });
    const auto rarest =
        std::ranges::min_element(words, {}, [&](std::string_view word) { return uses[word]; });
    if (rarest != words.end()) index.emplace(*rarest, &entry);
  }
  return index;
}

// The values that turn `id` into `text`, if there are any.
std::optional<MessageValues> match_id(std::string_view id, std::string_view text) {
  auto gap = id.find(kPlaceholder);
  if (!text.starts_with(id.substr(0, gap))) return std::nullopt;
  text.remove_prefix(gap);
  MessageValues values;
  while (true) {
    id.remove_prefix(gap + kPlaceholder.size());
    gap = id.find(kPlaceholder);
    if (gap == std::string_view::npos) break;
    const auto found = text.find(id.substr(0, gap));
    if (found == std::string_view::npos) return std::nullopt;
    values.push_back(text.substr(0, found));
    text.remove_prefix(found + gap);
  }
  if (!text.ends_with(id)) return std::nullopt;
  values.push_back(text.substr(0, text.size() - id.size()));
  return values;
}

// An identifier of one word, such as "receipt {}" or "{} of {}", also fits file names and unrelated sentences.
bool is_coincidence(std::string_view id, const MessageValues& values) {
  if (english_words(id).size() > 1 || id.find(':') != std::string_view::npos) return false;
  return std::ranges::any_of(
      values, [](std::string_view value) { return value.find_first_of(" .") != std::string_view::npos; });
}

// Finds the reading of a text that leaves the least of it unidentified.
class MessageMatcher {
 public:
  struct Match {
    UserMessage::Argument value;  // a string if nothing fits
    std::size_t covered = 0;      // bytes of the text that identifiers account for
  };

  explicit MessageMatcher(std::string_view whole) {
    static const auto index = index_by_rarest_word();
    for (const std::string_view word : english_words(whole)) {
      for (auto [at, end] = index.equal_range(word); at != end; ++at) candidates_.push_back(at->second);
    }
  }

  Match best(std::string_view text, int depth) {
    if (const auto known = solved_.find({text, depth}); known != solved_.end()) return known->second;
    if (chinese_catalogue().entries().contains(text) && text.find(kPlaceholder) == std::string_view::npos)
      return {UserMessage(text), text.size()};
    Match match{std::string(text)};
    if (depth >= kDepthMax) return match;
    try_identifiers(match, text, depth + 1);
    try_separators(match, text, depth + 1);
    return solved_[{text, depth}] = match;
  }

 private:
  static constexpr int kDepthMax = 6;

  void try_identifiers(Match& match, std::string_view text, int depth) {
    for (const CatalogueEntry* entry : candidates_) {
      if (!spend(text)) return;
      const auto& [id, translation] = *entry;
      const auto values = match_id(id, text);
      if (!values || is_coincidence(id, *values)) continue;
      std::vector<UserMessage::Argument> arguments;
      std::size_t covered = id.size() - values->size() * kPlaceholder.size();
      for (const std::string_view value : *values) {
        const bool is_message =
            translation.find(fmt::format("{{{}:t}}", arguments.size())) != std::string::npos;
        Match inner = is_message ? best(value, depth) : Match{std::string(value)};
        covered += inner.covered;
        arguments.push_back(std::move(inner.value));
      }
      if (covered > match.covered) match = {UserMessage::of(id, std::move(arguments)), covered};
    }
  }

  // Tries each separator outside quotes. A part of one word is a path or a field name, not a message.
  void try_separators(Match& match, std::string_view text, int depth) {
    const auto part = [&](std::string_view words) {
      return words.find(' ') == std::string_view::npos ? Match{std::string(words)} : best(words, depth);
    };
    bool quoted = false;
    for (std::size_t at = 0; at < text.size() && work_ < kWorkMax; ++at, ++work_) {
      if (text[at] == '"') quoted = !quoted;
      for (const std::string_view separator : kMessageSeparators) {
        if (quoted || !text.substr(at).starts_with(separator) || !spend(text)) continue;
        const Match head = part(text.substr(0, at));
        const Match tail = part(text.substr(at + separator.size()));
        if (const std::size_t covered = head.covered + tail.covered; covered > match.covered)
          match = {UserMessage::of("{}" + std::string(separator) + "{}", {head.value, tail.value}), covered};
      }
    }
  }

  bool spend(std::string_view text) { return (work_ += text.size() + 1) < kWorkMax; }

  static constexpr std::size_t kWorkMax = 500'000;  // bytes examined
  std::size_t work_ = 0;
  std::vector<const CatalogueEntry*> candidates_;
  std::map<std::pair<std::string_view, int>, Match> solved_;  // by text and depth
};

}  // namespace

UserMessage identify_stored(std::string_view text) {
  constexpr std::size_t kLongestMessage = 8192;
  if (text.empty() || text.size() > kLongestMessage) return text;
  const MessageMatcher::Match match = MessageMatcher(text).best(text, 0);
  const auto* message = std::get_if<UserMessage>(&match.value);
  return message != nullptr ? *message : text;
}

}  // namespace circula::node
