#include "cli/shell/catalogue.h"

#include <algorithm>
#include <boost/json.hpp>
#include <optional>

#include "cli/shell/web_files.h"

namespace circula::cli {
namespace {

using MessageValues = std::vector<std::string_view>;

constexpr std::string_view kPlaceholder = "{}";
constexpr std::pair<std::string_view, std::string_view> kMessageSeparators[] = {
    {": ", "："}, {"; ", "；"}, {"\n", "\n"}};

struct MessageMargins {
  std::string_view before;
  std::string_view message;
  std::string_view after;

  [[nodiscard]] std::string around(const std::string& text) const {
    return std::string(before) + text + std::string(after);
  }
};

MessageMargins split_margins(std::string_view text) {
  const auto begin = text.find_first_not_of(" \n");
  if (begin == std::string_view::npos) return {text, {}, {}};
  const auto end = text.find_last_not_of(" \n") + 1;
  return {text.substr(0, begin), text.substr(begin, end - begin), text.substr(end)};
}

// The values that turn `key` into `text`, if there are any.
std::optional<MessageValues> match_key(std::string_view key, std::string_view text) {
  auto gap = key.find(kPlaceholder);
  if (gap == std::string_view::npos || !text.starts_with(key.substr(0, gap))) return std::nullopt;
  text.remove_prefix(gap);
  MessageValues values;
  while (true) {
    key.remove_prefix(gap + kPlaceholder.size());
    gap = key.find(kPlaceholder);
    if (gap == std::string_view::npos) break;
    const auto found = text.find(key.substr(0, gap));
    if (found == std::string_view::npos) return std::nullopt;
    values.push_back(text.substr(0, found));
    text.remove_prefix(found + gap);
  }
  if (!text.ends_with(key)) return std::nullopt;
  values.push_back(text.substr(0, text.size() - key.size()));
  return values;
}

// A key of one word, such as "receipt {}" or "{} of {}", also fits file names and unrelated sentences.
bool is_coincidence(std::string_view key, const MessageValues& values) {
  const auto is_letter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
  const auto word_end =
      std::find_if_not(std::find_if(key.begin(), key.end(), is_letter), key.end(), is_letter);
  if (std::any_of(word_end, key.end(), is_letter) || key.find(':') != std::string_view::npos) return false;
  return std::any_of(values.begin(), values.end(), [](std::string_view value) {
    return value.find_first_of(" .") != std::string_view::npos;
  });
}

// Finds the translation of a text that leaves the least of it in English.
class MessageMatcher {
 public:
  struct Match {
    std::string text;
    std::size_t covered = 0;  // bytes of English that keys account for
  };

  explicit MessageMatcher(const Catalogue::Entries& entries) : entries_(entries) {}

  Match best(std::string_view text) {
    if (const auto known = solved_.find(text); known != solved_.end()) return known->second;
    const MessageMargins margins = split_margins(text);
    Match match = single(margins.message);
    if (match.covered < margins.message.size()) keep_better(match, joined(margins.message));
    match.text = margins.around(match.text);
    return solved_[text] = match;
  }

  Match fill(std::string_view pattern, const MessageValues& values) {
    Match match;
    for (std::size_t next = 0; !pattern.empty();) {
      const auto take = [&](std::string_view marker) {
        const bool found = pattern.starts_with(marker);
        if (found) pattern.remove_prefix(marker.size());
        return found;
      };
      const std::size_t index = pattern.size() > 1 ? static_cast<std::size_t>(pattern[1] - '0') : 0;
      if (next < values.size() && take(kPlaceholder)) {
        match.text += values[next++];
      } else if (index < values.size() && take("{" + std::to_string(index) + "}")) {
        match.text += values[index];
      } else if (index < values.size() && take("{" + std::to_string(index) + ":t}")) {
        const Match nested = best(values[index]);
        match.text += nested.text;
        match.covered += nested.covered;
      } else {
        match.text += pattern.front();
        pattern.remove_prefix(1);
      }
    }
    return match;
  }

 private:
  static void keep_better(Match& match, Match other) {
    if (other.covered > match.covered) match = std::move(other);
  }

  Match single(std::string_view text) {
    const auto exact = entries_.find(text);
    if (exact != entries_.end() && text.find(kPlaceholder) == std::string_view::npos)
      return {exact->second, text.size()};
    Match match{std::string(text)};
    if (searches_left_ <= 0) return match;
    --searches_left_;
    for (const auto& [key, translation] : entries_) {
      const auto values = match_key(key, text);
      if (!values || is_coincidence(key, *values)) continue;
      Match candidate = fill(translation, *values);
      candidate.covered += key.size() - values->size() * kPlaceholder.size();
      keep_better(match, std::move(candidate));
    }
    return match;
  }

  // Tries each separator outside quotes. A part of one word is a path or a field name, not a message.
  Match joined(std::string_view text) {
    const auto part = [&](std::string_view words) {
      return words.find(' ') == std::string_view::npos ? Match{std::string(words)} : best(words);
    };
    Match match;
    bool quoted = false;
    for (std::size_t at = 0; at < text.size() && searches_left_ > 0; ++at) {
      if (text[at] == '"') quoted = !quoted;
      for (const auto& [separator, translation] : kMessageSeparators) {
        if (quoted || !text.substr(at).starts_with(separator)) continue;
        --searches_left_;
        const Match head = part(text.substr(0, at));
        const Match tail = part(text.substr(at + separator.size()));
        keep_better(match, {head.text + std::string(translation) + tail.text, head.covered + tail.covered});
      }
    }
    return match;
  }

  const Catalogue::Entries& entries_;
  std::map<std::string_view, Match> solved_;
  int searches_left_ = 500;  // bounds time and recursion, since the text may come from a dishonest node
};

}  // namespace

std::string Catalogue::format(std::string_view key, const std::vector<std::string>& values) const {
  const MessageMargins margins = split_margins(key);
  const auto found = entries_.find(margins.message);
  const std::string_view pattern = found == entries_.end() ? margins.message : found->second;
  return margins.around(MessageMatcher(entries_).fill(pattern, {values.begin(), values.end()}).text);
}

std::string Catalogue::translate(std::string_view text) const {
  constexpr std::size_t kLongestMessage = 8192;
  return text.size() > kLongestMessage ? std::string(text) : MessageMatcher(entries_).best(text).text;
}

Catalogue load_catalogue(std::string_view directory) {
  Catalogue::Entries entries;
  for (const std::string_view file : web_files_in(directory)) {
    const boost::json::value messages = boost::json::parse(file);
    for (const auto& message : messages.as_object())
      entries.emplace(std::string(message.key()), std::string(message.value().as_string()));
  }
  return Catalogue(std::move(entries));
}

}  // namespace circula::cli
