#include "cli/proofs/story_rows.h"

#include <boost/json.hpp>

#include "client/text/amount.h"
#include "client/text/document_text.h"
#include "client/text/end_text.h"
#include "client/text/json_fields.h"
#include "ledger/values/visible_text.h"

namespace circula::cli {

namespace json = boost::json;

enum class StoryRows::FactForm : std::uint8_t {
  kRights,
  kNamed,
  kHolders,
  kShare,
  kAmount,
  kEnd,
  kTerm,
  kQuoted,
  kCode,
  kFlag
};

std::vector<StoryRow> StoryRows::of(const json::object& facts, std::uint64_t entry) const {
  // In the order of display.
  static constexpr std::pair<std::string_view, FactForm> kFactForms[] = {
      {"rights", FactForm::kRights},
      {"source", FactForm::kNamed},
      {"data", FactForm::kCode},
      {"from", FactForm::kNamed},
      {"to", FactForm::kHolders},
      {"holder", FactForm::kNamed},
      {"lender", FactForm::kNamed},
      {"licensee", FactForm::kNamed},
      {"ppm", FactForm::kShare},
      {"price_minor", FactForm::kAmount},
      {"secured_minor", FactForm::kAmount},
      {"royalty_ppm", FactForm::kShare},
      {"contract", FactForm::kCode},
      {"certificate", FactForm::kCode},
      {"reg_order", FactForm::kCode},
      {"pledge", FactForm::kCode},
      {"objection", FactForm::kCode},
      {"by", FactForm::kNamed},
      {"registrar", FactForm::kNamed},
      {"ground", FactForm::kTerm},
      {"reason", FactForm::kQuoted},
      {"acts", FactForm::kTerm},
      {"purposes", FactForm::kTerm},
      {"exclusivity", FactForm::kTerm},
      {"with_products", FactForm::kFlag},
      {"until_s", FactForm::kEnd},
      {"decide_by_s", FactForm::kEnd},
      {"answer_by_s", FactForm::kEnd},
      {"remaining", FactForm::kCode},
      {"signers", FactForm::kNamed},
      {"on_behalf", FactForm::kNamed},
      {"undisclosed", FactForm::kFlag},
      {"document", FactForm::kCode},
      {"request_record", FactForm::kCode},
      {"record", FactForm::kCode},
      {"national_no", FactForm::kQuoted},
      {"restrictions", FactForm::kQuoted},
      {"beside_because", FactForm::kQuoted},
      {"remarks", FactForm::kQuoted}};
  std::vector<StoryRow> rows;
  rows.reserve(facts.size());
  for (const auto& [fact, form] : kFactForms) {
    const auto found =
        std::ranges::find_if(facts, [fact](const auto& one) { return std::string_view(one.key()) == fact; });
    if (found == facts.end()) continue;
    const json::value* value = &found->value();
    std::vector<StoryPart>& parts = rows.emplace_back(fact, word(language_, "story_facts", fact)).parts;
    if (form == FactForm::kRights) {
      for (const char letter : scalar_text(*value))
        parts.push_back({StoryPart::Form::kText, word(language_, "rights", std::string(1, letter))});
      continue;
    }
    for (const json::value& item : value->is_array() ? std::span(value->get_array()) : std::span(value, 1))
      parts.push_back(part(form, item, fact, facts, entry));
  }
  return rows;
}

std::vector<StoryRow> StoryRows::particulars() const {
  json::object facts;
  for (const char* name : {"national_no", "restrictions", "beside_because", "remarks"}) {
    if (const json::value* value = story_.register_entry.if_contains(name)) facts[name] = *value;
  }
  if (story_.certificate) {
    facts["certificate"] = story_.certificate->number;
    facts["registrar"] = story_.certificate->state.registrar();
    facts["until_s"] = std::to_string(story_.certificate->state.valid_to_s());
  }
  return of(facts);
}

StoryPart StoryRows::party(const std::string& id, std::uint64_t entry) const {
  StoryPart named{StoryPart::Form::kParty, id};
  const auto name = story_.names.find(id);
  if (name == story_.names.end() || name->second.empty()) return named;
  const auto changes = story_.name_changes.find(id);
  if (changes == story_.name_changes.end()) {
    named.name = visible(name->second);
    return named;
  }
  const auto& names = changes->second;
  const std::string& then = std::prev(names.upper_bound(std::max(entry, names.begin()->first)))->second;
  named.name = visible(then);
  if (then != names.rbegin()->second) named.now = visible(names.rbegin()->second);
  return named;
}

StoryPart StoryRows::holder(const std::string& id, std::uint64_t ppm, std::uint64_t entry) const {
  StoryPart named = party(id, entry);
  named.share = share_text(ppm);
  return named;
}

StoryPart StoryRows::part(FactForm form, const json::value& value, std::string_view fact,
                          const json::object& facts, std::uint64_t entry) const {
  using enum StoryPart::Form;
  switch (form) {
    case FactForm::kNamed:
      return party(scalar_text(value), entry);
    case FactForm::kHolders:
      return holder(text_at(object_in(value), "oid"), number_at(object_in(value), "ppm"), entry);
    case FactForm::kShare:
      return {kText, share_text(scalar_number(value))};
    case FactForm::kAmount: {
      const std::int64_t minor = scalar_signed(value);
      return {kText, minor == 0 ? term(fact, "no_price") : amount_text(minor, text_at(facts, "currency"))};
    }
    case FactForm::kEnd:
      return {kText, last_valid_text(scalar_signed(value))};
    case FactForm::kTerm:
      return {kText, term(fact, scalar_text(value))};
    case FactForm::kFlag:
      return {kText, term(fact, std::string(fact))};
    case FactForm::kQuoted:
      return {kQuoted, ledger::visible_text(scalar_text(value))};
    case FactForm::kRights:
    case FactForm::kCode:
      break;
  }
  return {kCode, scalar_text(value)};
}

std::string StoryRows::term(std::string_view fact, const std::string& value) const {
  if (fact == "purposes") return word(language_, "purposes", value);
  return word_or(language_, "story_terms", value, word(language_, "terms", value));
}

const std::string& StoryRows::visible(const std::string& name) const {
  const auto [known, is_new] = visible_.try_emplace(&name);
  if (is_new) known->second = ledger::visible_text(name);
  return known->second;
}

}  // namespace circula::cli
