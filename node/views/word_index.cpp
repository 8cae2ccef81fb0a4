#include "node/views/word_index.h"

#include <algorithm>

#include "crypto/utf8.h"

namespace circula::node::views {
namespace {

constexpr std::size_t kHanBytes = 3;

// Visits each word, and each pair of Chinese characters that begins `pair_step` characters after the previous one. A
// term of step 2 therefore occurs in a text exactly if it is part of one of the text's words of step 1.
template <class Visit>
void each_word(std::string_view text, std::size_t pair_step, const Visit& visit) {
  const auto is_han = [](char32_t value) { return value >= 0x3400 && value <= 0x9FFF; };
  for (std::size_t begin = 0, end = 0; begin < text.size(); begin = std::max(end, begin + 1), end = begin) {
    const auto first = crypto::decode_code_point(text, begin);
    const bool is_chinese = first && is_han(first->value);
    while (end < text.size()) {
      const auto point = crypto::decode_code_point(text, end);
      if (!point || point->value == ' ' || is_han(point->value) != is_chinese) break;
      end += point->length;
    }
    const std::string_view run = text.substr(begin, end - begin);
    if (!is_chinese && !run.empty()) visit(run);
    for (std::size_t at = 0; is_chinese && at < run.size(); at += pair_step * kHanBytes)
      visit(run.substr(at, 2 * kHanBytes));
  }
}

}  // namespace

std::vector<std::string> search_terms(std::string_view question) {
  std::vector<std::string> terms;
  each_word(question, 2, [&terms](std::string_view term) { terms.emplace_back(term); });
  return terms;
}

void WordIndex::add(std::uint32_t number, std::string_view text) {
  each_word(text, 1, [&](std::string_view word) {
    const auto [position, is_new] = positions_.try_emplace(std::string(word), words_.size());
    if (is_new) words_.push_back({(spellings_.append(word) += ' ').size()});
    std::vector<std::uint32_t>& texts = words_[position->second].texts;
    if (texts.empty() || texts.back() != number) texts.push_back(number);
  });
}

void WordIndex::find(std::string_view term, NumberSet& found) const {
  auto word = words_.begin();
  for (std::size_t at = spellings_.find(term); at != std::string::npos;
       at = spellings_.find(term, word->end)) {
    word = std::ranges::upper_bound(word, words_.end(), at, {}, &Word::end);
    for (const std::uint32_t number : word->texts) found.set(number);
  }
}

}  // namespace circula::node::views
