#include "node/imports/own_words.h"

#include <fmt/format.h>

#include <algorithm>
#include <boost/json.hpp>

#include "node/imports/cell_text.h"
#include "node/imports/cell_value.h"

namespace circula::node::imports {
namespace {

// "年" for "万元/年", and "1,000 CALLS" for "PER 1,000 CALLS".
std::string without_currency(std::string unit) {
  for (const std::string_view per : {"/", "每", "PER "}) {
    const std::size_t at = unit.find(per);
    const std::string_view before = std::string_view(unit).substr(0, at);
    const bool is_currency = before.empty() || before.ends_with("元") || before.ends_with("币") ||
                             (before.size() <= 4 && std::ranges::all_of(before, [](char c) {
                                return c == ' ' || (c >= 'A' && c <= 'Z');
                              }));
    if (at != std::string::npos && is_currency) return unit.substr(at + per.size());
  }
  return unit;
}

// The label does not follow the user's language, so that every party plans the same record.
std::string with_sentence(const std::string& prose, const Column& column, const std::string& words) {
  const std::string sentence =
      has_chinese(prose + words) ? column.zh + "：" + words + "。" : column.en + ": " + words + ".";
  return prose.empty() ? sentence : prose + " " + sentence;
}

}  // namespace

std::vector<Category> categories_in(const CodeLabels& labels, std::string_view text) {
  std::vector<Category> all;
  for (const std::string& item : split_items(text, U",，;；|")) {
    Category category{clean_text(item)};
    for (const char* list : {"categories", kSimilarCategories}) {
      if (const auto found = labels.find({list, choice_key(item)}); found != labels.end())
        category = {found->second, true};
    }
    all.push_back(std::move(category));
  }
  return all;
}

void keep_own_words(const PlanRequest& request, std::uint32_t rules, const boost::json::object& cells,
                    boost::json::object& values, RowPlan& plan) {
  for (const Column& column : request.kind.columns) {
    const auto* cell = column.kept_in.empty() ? nullptr : cells.if_contains(column.name);
    if (cell == nullptr) continue;
    const Column& keeper = *request.kind.find(column.kept_in);
    const std::string words =
        clean_text(fmt::format("{}", fmt::join(cell_texts(*cell, request.language).texts, "; ")));
    const auto* kept = values.if_contains(keeper.name);
    const bool has_text = kept != nullptr && kept->is_string();
    const bool is_prose = keeper.name == "description" || keeper.name == "summary";
    // Prose can be extended only if the row supplies it. A field of its own yields to the row's value for it.
    const bool has_room = is_prose ? has_text || (kept != nullptr && !keeper.is_required) : !has_text;
    if (words.empty() || !has_room) continue;

    const std::size_t refusals = std::erase_if(plan.problems, [&](const Problem& one) {
      return one.column == column.name &&
             (one.problem == "choice" || one.problem == "code" || one.problem == "too_long");
    });
    const auto nearest = std::ranges::find_if(plan.fixed, [&](const Problem& one) {
      return one.column == column.name && one.problem == "approximated";
    });
    const bool is_inexact = nearest != plan.fixed.end();
    if (is_inexact) nearest->cause = "approximated_and_kept";
    if (refusals == 0 && !is_inexact) {
      values.emplace(keeper.name, nullptr);  // clears the words of an earlier import
      continue;
    }
    std::string text = column.name == "unit" ? without_currency(words) : words;
    if (is_prose) text = with_sentence(has_text ? std::string(kept->get_string()) : "", column, words);
    values[keeper.name] = cell_value(request, rules, keeper, boost::json::value(text), plan);
    // An earlier code would contradict the words.
    if (values[column.name].is_null() && (column.type == "code" || !column.choices.scale.empty()))
      values[column.name] = column.type == "code" ? "" : "unspecified";
    if (!is_inexact)
      add_problem(plan.fixed, {column.name, "own_words", words, "", "", "kept_in_" + keeper.name});
  }
}

}  // namespace circula::node::imports
