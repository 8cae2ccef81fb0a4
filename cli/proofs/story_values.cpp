// sdk/js/src/documents/story_values.ts must produce the same values.
#include <boost/json.hpp>

#include "cli/proofs/story_content.h"
#include "client/text/amount.h"
#include "client/text/document_text.h"
#include "client/text/end_text.h"
#include "client/text/json_fields.h"
#include "ledger/values/visible_text.h"

namespace circula::cli {
namespace {

namespace json = boost::json;

enum class FactForm : std::uint8_t {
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
// In the order of display.
constexpr std::pair<std::string_view, FactForm> kFactForms[] = {{"rights", FactForm::kRights},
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

class StoryValues {
 public:
  StoryValues(const TitleStory& story, Language language) : story_(story), language_(language) {}

  [[nodiscard]] json::object all() const {
    json::object values{{"object", party(story_.id)},
                        {"state", word(language_, "story_states", story_.state)},
                        {"open", story_.cutoff.unreached},
                        {"has_data", story_.has_data},
                        {"salted", story_.is_salted},
                        {"over", story_.certificate && story_.state != "in_force"},
                        {"unproven", word(language_, "story_notes", "unproven")}};
    if (story_.right != 0) values["only"] = word(language_, "rights", std::string(1, story_.right));
    json::object particulars;
    for (const char* name : {"national_no", "restrictions", "beside_because", "remarks"}) {
      if (const json::value* value = story_.register_entry.if_contains(name)) particulars[name] = *value;
    }
    if (story_.certificate) {
      particulars["certificate"] = story_.certificate->number;
      particulars["registrar"] = story_.certificate->state.registrar();
      particulars["until_s"] = std::to_string(story_.certificate->state.valid_to_s());
    }
    values["particulars"] = rows(particulars);
    json::array rights, charges, history, others;
    for (const StoryRight& right : story_.rights) {
      json::array holders;
      for (const auto& [oid, ppm] : right.holders())
        holders.push_back(part(FactForm::kHolders, json::object{{"oid", oid}, {"ppm", ppm}}, {}, {}));
      rights.push_back(json::object{{"right", word(language_, "rights", std::string(1, right.letter))},
                                    {"holders", holders}});
    }
    for (const StoryEvent& event : story_.events) {
      history.push_back(json::object{{"day", day_text(event.time_ms)},
                                     {"minute", minute_text(event.time_ms)},
                                     {"entry", std::to_string(event.entry)},
                                     {"event", word(language_, "story_events", event.kind)},
                                     {"rows", rows(event.facts, event.entry)}});
      if (!event.id.empty()) history.back().get_object()["reference"] = event.id;
      if (event.is_open) charges.push_back(history.back());
    }
    for (const auto& [id, applicant] : story_.others)
      others.push_back(json::object{{"other", party(id)}, {"applicant", party(applicant)}});
    values["rights"] = std::move(rights);
    values["charges"] = std::move(charges);
    values["history"] = std::move(history);
    values["others"] = std::move(others);
    return values;
  }

 private:
  static constexpr std::uint64_t kAtCutoff = UINT64_MAX - 1;

  // An organisation has its name at that entry and, if that differs, its current name.
  [[nodiscard]] json::object party(const std::string& id, std::uint64_t entry = kAtCutoff) const {
    const auto name = story_.names.find(id);
    if (name == story_.names.end() || name->second.empty()) return {{"id", id}};
    json::object named{{"id", id}, {"name", ledger::visible_text(name->second)}};
    const auto changes = story_.name_changes.find(id);
    if (changes == story_.name_changes.end()) return named;
    const auto& names = changes->second;
    const std::string& then = std::prev(names.upper_bound(std::max(entry, names.begin()->first)))->second;
    named["name"] = ledger::visible_text(then);
    if (then != names.rbegin()->second) named["now"] = ledger::visible_text(names.rbegin()->second);
    return named;
  }

  [[nodiscard]] std::string term(std::string_view fact, const std::string& value) const {
    if (fact == "purposes") return word(language_, "purposes", value);
    return word_or(language_, "story_terms", value, word(language_, "terms", value));
  }

  [[nodiscard]] json::object part(FactForm form, const json::value& value, std::string_view fact,
                                  const std::string& currency, std::uint64_t entry = kAtCutoff) const {
    const json::object wrapped{{"value", value}};
    const std::string text = text_at(wrapped, "value");
    const std::int64_t number = signed_at(wrapped, "value");
    switch (form) {
      case FactForm::kNamed:
        return {{"party", party(text, entry)}};
      case FactForm::kHolders:
        return {{"party", party(text_at(object_in(value), "oid"), entry)},
                {"share", share_text(number_at(object_in(value), "ppm"))}};
      case FactForm::kRights:
        return {{"text", word(language_, "rights", text)}};
      case FactForm::kShare:
        return {{"text", share_text(number_at(wrapped, "value"))}};
      case FactForm::kAmount:
        return {{"text", number == 0 ? term(fact, "no_price") : amount_text(number, currency)}};
      case FactForm::kEnd:
        return {{"text", last_valid_text(number)}};
      case FactForm::kTerm:
        return {{"text", term(fact, text)}};
      case FactForm::kFlag:
        return {{"text", term(fact, std::string(fact))}};
      case FactForm::kQuoted:
        return {{"quoted", ledger::visible_text(text)}};
      case FactForm::kCode:
        break;
    }
    return {{"code", text}};
  }

  [[nodiscard]] json::array rows(const json::object& facts, std::uint64_t entry = kAtCutoff) const {
    json::array list;
    for (const auto& [fact, form] : kFactForms) {
      const json::value* value = facts.if_contains(fact);
      if (value == nullptr) continue;
      json::array items = value->is_array() ? value->get_array() : json::array(1, *value), parts;
      if (form == FactForm::kRights) {
        items.clear();
        for (const char letter : text_at(facts, fact)) items.emplace_back(std::string(1, letter));
      }
      for (const json::value& item : items) {
        json::object one = part(form, item, fact, text_at(facts, "currency"), entry);
        one["more"] = parts.size() + 1 < items.size();
        parts.push_back(std::move(one));
      }
      list.push_back(json::object{
          {"fact", fact}, {"label", word(language_, "story_facts", fact)}, {"parts", std::move(parts)}});
    }
    return list;
  }

  const TitleStory& story_;
  Language language_;
};

}  // namespace

json::object story_values(const TitleStory& story, Language language) {
  return StoryValues(story, language).all();
}

}  // namespace circula::cli
