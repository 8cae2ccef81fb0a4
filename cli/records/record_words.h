// What a record does, in words, for those who sign or send it: who gives what to whom, how much, and what
// that means. Records that move neither money nor rights have none.
//
// Invariants
//  1. `says` is made from the record's own bytes, as the fields below it. Only the names and titles in quotes
//     are a node's, and the codes that they stand for are behind them.
//  2. What only a node knows, such as a balance, stands in `told`, and is shown as its word.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "cli/client/names.h"
#include "cli/records/draft_file.h"
#include "cli/records/worded_body.h"

namespace circula::cli {

struct RecordWords {
  std::string says;
  std::string told;
};

// Sentences for the records of one type. Without an operation the whole body is meant.
struct WordsOfKind {
  std::uint32_t type;
  std::string_view operation;
  // `body`: the operation's fields; `record`: those beside the operation.
  RecordWords (*make)(const WordedBody& body, const WordedBody& record);
};
[[nodiscard]] std::span<const WordsOfKind> money_words();
[[nodiscard]] std::span<const WordsOfKind> title_words();
[[nodiscard]] std::span<const WordsOfKind> deal_words();
[[nodiscard]] std::span<const WordsOfKind> agreement_words();
[[nodiscard]] std::span<const WordsOfKind> member_words();

// What a node says of a title since rules 2, for whoever signs something about it or looks at it: who holds it and until when,
// who else has a title to the same data, and what stops it. Sentences without the last full stop, or nothing.
[[nodiscard]] std::string title_told(const WordedBody& body, const std::string& title);
// Of the data alone: who else has a title to them.
[[nodiscard]] std::string others_told(const WordedBody& body, const std::string& asset);
// The same of the data that a version of a product is made of directly.
[[nodiscard]] std::string others_of_product_told(const WordedBody& body, const std::string& product,
                                                 std::uint64_t version);

// Without a node: codes, and the names of the home.
[[nodiscard]] Telling telling_of(const Home& home);
// `names` lives as long as what is made of it.
[[nodiscard]] Telling telling_of(Names& names);

[[nodiscard]] RecordWords words_of(const ledger::proto::Record& record, const Telling& telling);

// In rows that end before `width`, each sentence with a line end; empty when there are no words.
[[nodiscard]] std::string rows_of(const RecordWords& words, std::size_t width);
[[nodiscard]] std::string rows_of(const std::vector<ledger::proto::Record>& records, const Telling& telling,
                                  std::size_t width);

}  // namespace circula::cli
