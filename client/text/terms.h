// The ledger's terms, and the layout around them, in the output language. English output uses the ledger's own
// names. Chinese output uses the words of the printed documents, from definitions/documents/words.json.
#pragma once

#include <boost/json/fwd.hpp>
#include <string>
#include <string_view>
#include <vector>

namespace circula::cli {

// A name from one of the lists of words.json, such as the status "certified" from "terms".
[[nodiscard]] std::string term_text(std::string_view name, std::string_view list = "terms");
// A code from "purposes" or "categories", with its label if it has one: "Scientific research (research)".
[[nodiscard]] std::string labelled_code(std::string_view list, std::string_view code);
// The name of an effect, given its ledger::effect_view().
[[nodiscard]] std::string effect_term(const boost::json::object& effect);
// "Right to operate (O)"
[[nodiscard]] std::string right_heading(char letter);

// "a, b, c"
[[nodiscard]] std::string enumerated(const std::vector<std::string>& items);
// "label: value"
[[nodiscard]] std::string with_label(const std::string& label, const std::string& value);
// "text (remark)"
[[nodiscard]] std::string with_remark(const std::string& text, const std::string& remark);
// With a capital letter. REQUIRES a non-empty text.
[[nodiscard]] std::string as_sentence(std::string text);
// Pads one column of figures for aligned_rows(). REQUIRES that every row has the column.
void right_align_column(std::vector<std::vector<std::string>>& rows, std::size_t column);

}  // namespace circula::cli
