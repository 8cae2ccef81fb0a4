// What people look for by words: titles of assets and products, names of organisations, numbers of
// certificates and vouchers, all of them public. A search reads through all of them; a million titles are
// some 60 MB of text.
//
// Invariants
//  1. it has each named subject once, as it was noted last, in the order of the keys;
//  2. what it finds, and in which order, follows from these alone: every node answers the same.
// Thread rule: find() may run beside itself, and beside a take() with nothing to take. Crash rule: nothing is kept.
#pragma once

#include <compare>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/format/subject_key.h"

namespace circula::node::api {

// How good something found is: the smaller, the better.
struct NamePlace {
  // The whole name or number is what was asked for; it begins with it; each word begins one of its own; the
  // words are parts of it; some of them are only in its owner's name; they are in a listing's details or an
  // asset's summary.
  enum class How : std::uint8_t { kWhole, kBeginning, kWords, kParts, kOwner, kDetails };

  How how = How::kParts;
  bool is_over = false;      // no longer in force, or not yet
  std::uint32_t length = 0;  // the shorter, the nearer to what was asked for
  ledger::SubjectKey key;
  auto operator<=>(const NamePlace&) const = default;
};

// The texts are folded, and the number without blanks.
struct FoldedName {
  ledger::SubjectKey key;
  std::string words;
  std::string owner;  // the name of who applied for the title, or made the product; a listing's product
  std::string number;
  bool is_over = false;
  std::string summary{};  // of an asset or a catalogue entry; an organisation's former names
  bool operator==(const FoldedName&) const = default;
};

class NameIndex {
 public:
  static constexpr std::size_t kWordsMax = 16;  // of a question; the others are not looked for
  // is_hidden() may read the ledger, so a question that has it gets no total beyond this.
  static constexpr std::size_t kCheckedMax = 1'000;

  NameIndex();
  ~NameIndex();

  // In place of what it had for the key. It is found after take().
  void note(FoldedName name);
  void take();

  struct Question {
    std::string_view text;
    std::optional<NamePlace> after = {};
    std::size_t limit = 0;
    bool in_pairs = false;  // Chinese has no blanks between words: this takes each two characters for one
    std::vector<std::string> kinds = {};  // of subjects; empty: all
    std::function<bool(const NamePlace&)> is_hidden = {};
  };
  struct Found {
    std::vector<NamePlace> places;     // the best `limit` after `after`
    std::optional<std::size_t> total;  // also of those up to `after`
  };
  [[nodiscard]] Found find(const Question& question) const;

 private:
  class Chunk;

  std::vector<FoldedName> noted_;
  std::vector<Chunk> chunks_;  // in the order of their keys, none empty
};

}  // namespace circula::node::api
