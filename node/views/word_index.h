// Finds the numbered texts that contain a search term, without reading the texts. Chinese has no spaces between words,
// so it is matched in pairs of characters.
//
// All texts are folded (node/api/folded_text.h). Thread rule: find() may run beside itself.
#pragma once

#include <boost/dynamic_bitset.hpp>
#include <cstdint>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace circula::node::views {

using NumberSet = boost::dynamic_bitset<std::uint64_t>;

[[nodiscard]] std::vector<std::string> search_terms(std::string_view question);

class WordIndex {
 public:
  // REQUIRES: numbers never decrease.
  void add(std::uint32_t number, std::string_view text);
  // Sets `found[number]` for each text that contains the term, which comes from search_terms().
  void find(std::string_view term, NumberSet& found) const;

 private:
  struct Word {
    std::size_t end;  // in spellings_
    std::vector<std::uint32_t> texts = {};
  };

  std::string spellings_;  // each word once, followed by a space
  std::vector<Word> words_;
  std::unordered_map<std::string, std::uint32_t> positions_;  // in words_
};

}  // namespace circula::node::views
