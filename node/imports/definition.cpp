#include "node/imports/definition.h"

#include <algorithm>
#include <boost/json.hpp>

#include "node/runtime/text_form.h"

namespace circula::node::imports {
namespace {

using Texts = std::vector<std::string>;

template <class Value = std::string>
Value member(const boost::json::value& object, std::string_view name) {
  const auto* found = object.as_object().if_contains(name);
  return found == nullptr ? Value() : boost::json::value_to<Value>(*found);
}

Choices read_choices(const boost::json::value& all, const std::string& name) {
  Choices choices;
  for (const auto& [value, words] : all.at("choices").at(name).as_object()) {
    choices.by_word.emplace(choice_key(value), Choices::Match{choices.values.size(), false});
    for (const std::string& word : boost::json::value_to<Texts>(words)) {
      const bool is_approximate = word.starts_with('~');
      choices.by_word.emplace(choice_key(word.substr(is_approximate ? 1 : 0)),
                              Choices::Match{choices.values.size(), is_approximate});
    }
    choices.values.emplace_back(value);
  }
  if (const auto* scale = all.at("scales").as_object().if_contains(name)) {
    for (const auto& [value, period] : scale->as_object())
      choices.scale.emplace_back(choices.by_word.at(choice_key(value)).position, period.as_string());
  }
  return choices;
}

// A frequency's own words also name its period, so that a coarser scale can approximate them.
std::map<std::string, std::string> read_periods(const boost::json::value& all) {
  std::map<std::string, std::string> periods;
  for (const auto& [period, words] : all.at("periods").as_object()) {
    for (const auto& word : words.as_array()) periods.emplace(choice_key(word.as_string()), period);
  }
  const Choices frequencies = read_choices(all, "frequency");
  for (const auto& [position, period] : frequencies.scale) {
    for (const auto& [word, match] : frequencies.by_word) {
      if (match.position == position) periods.emplace(word, period);
    }
  }
  return periods;
}

Column read_column(const boost::json::value& json, const boost::json::value& all) {
  Column column;
  column.name = member(json, "name");
  column.en = member(json, "en");
  column.zh = member(json, "zh");
  column.type = member(json, "type");
  const std::string fills = member(json, "fills");
  column.part = fills.substr(0, fills.find('.'));
  column.field = fills.substr(fills.find('.') + 1);
  column.otherwise = member(json, "default");
  column.labels = member(json, "labels");
  column.kept_in = member(json, "kept_in");
  column.example = member(json, "example");
  column.example_zh = member(json, json.as_object().contains("example_zh") ? "example_zh" : "example");
  column.headings = member<Texts>(json, "headings");
  column.headings.insert(column.headings.begin(), {column.en, column.zh});
  // Beside "Member code", the heading "Member" has names.
  column.headings.insert(column.type == "organisation" ? column.headings.end() : column.headings.begin(),
                         column.name);
  column.ckan_headings = member<Texts>(json, "ckan_headings");
  column.loose_headings = member<Texts>(json, "loose_headings");
  column.headings.insert(column.headings.end(), column.loose_headings.begin(), column.loose_headings.end());
  column.roles = member<Texts>(json, "roles");
  column.if_missing = member(json, "if_missing");
  if (const std::string name = member(json, "choices"); !name.empty())
    column.choices = read_choices(all, name);
  column.bytes = member<std::size_t>(json, "bytes");
  column.most = member<std::uint64_t>(json, "most");
  column.is_required = member<bool>(json, "required");
  column.is_in_template = !member<bool>(json, "not_in_template");
  return column;
}

Definition read_definition() {
  const boost::json::value json = boost::json::parse(kDefinitionJson);
  const auto limit = [&](std::string_view name) { return member<std::size_t>(json.at("limits"), name); };
  Definition all{limit("rows"),
                 limit("request_rows"),
                 limit("request_bytes"),
                 limit("messages_per_cause"),
                 member<Texts>(json, "dataset_keys"),
                 member<Texts>(json, "fixes"),
                 read_periods(json),
                 {}};
  for (const auto& [name, kind] : json.at("kinds").as_object()) {
    all.kinds.push_back({name, {}});
    for (const auto& column : kind.at("columns").as_array())
      all.kinds.back().columns.push_back(read_column(column, json));
  }
  return all;
}

}  // namespace

std::vector<std::string> column_headings(const Column& column,
                                         const std::vector<std::string>& file_headings) {
  const bool is_ckan =
      std::ranges::count(file_headings, "name") != 0 && std::ranges::count(file_headings, "title") != 0;
  Texts headings = is_ckan ? column.ckan_headings : Texts();
  headings.insert(headings.end(), column.headings.begin(), column.headings.end());
  return headings;
}

const Column* Kind::find(std::string_view column) const {
  const auto found = std::ranges::find(columns, column, &Column::name);
  return found == columns.end() ? nullptr : &*found;
}

const Kind* Definition::find(std::string_view kind) const {
  const auto found = std::ranges::find(kinds, kind, &Kind::name);
  return found == kinds.end() ? nullptr : &*found;
}

const Definition& definition() {
  static const Definition all = read_definition();
  return all;
}

std::string choice_key(std::string_view word) {
  // DCAT-AP writes choices as the URIs of authority tables.
  if (word.find("://") != std::string_view::npos) word.remove_prefix(word.find_last_of("/#") + 1);
  std::string key = one_form(word);
  const std::string_view sign = key.starts_with('-') ? "-" : "";
  std::erase_if(key, [](char c) { return c == '-' || c == '_'; });
  return key.insert(0, sign);
}

bool approves_imports(std::string_view role) {
  return role == "exchange" || role == "registrar" || role == "regulator";
}

CodeLabels code_labels(std::string_view words_json) {
  CodeLabels labels;
  if (words_json.empty()) return labels;
  const boost::json::value words = boost::json::parse(words_json);
  for (const std::string language : {"en", "zh"}) {
    for (const std::string list : {"categories", "purposes"}) {
      boost::json::error_code absent;
      const auto* codes = words.find_pointer("/" + language + "/" + list, absent);
      if (codes == nullptr) continue;
      for (const auto& [code, label] : codes->as_object())
        labels.emplace(std::pair(list, choice_key(label.as_string())), code);
    }
  }
  const Choices similar = read_choices(boost::json::parse(kDefinitionJson), "category");
  for (const auto& [key, match] : similar.by_word)
    labels.emplace(std::pair(kSimilarCategories, key), similar.values[match.position]);
  return labels;
}

}  // namespace circula::node::imports
