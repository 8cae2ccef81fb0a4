#include "cli/feed/value_checker.h"

#include <fmt/core.h>

#include <boost/json.hpp>
#include <map>
#include <set>

#include "cli/feed/change_proof.h"
#include "crypto/try.h"
#include "ledger/families.h"
#include "ledger/format/subject.h"
#include "ledger/values/text.h"

namespace circula::cli {
namespace {

constexpr std::size_t kKnownSubjectsMax = 30'000;

using CheckedFields = std::vector<std::string_view>;

const CheckedFields& checked_fields(std::string_view subject_message) {
  static const CheckedFields kNone;
  static const std::map<std::string_view, CheckedFields> kFields{
      {"AccountState", {"balance_minor"}},
      {"ContractState", {"seller", "buyer", "exchange", "product", "currency", "total_minor"}},
      {"EventState",
       {"contract", "milestone", "seller", "buyer", "exchange", "product", "time_s", "currency",
        "gross_minor", "refunded_minor"}},
      {"IncomeState", {"total_minor"}},
      {"ListingState", {"exchange", "product", "currency", "price_minor"}},
      {"RightState", {"holders"}},
  };
  const auto found = kFields.find(subject_message);
  return found == kFields.end() ? kNone : found->second;
}

// The part of an effect that states a field of the new value, or null. An effect that creates its subject states all.
const boost::json::object* stating_part(std::string_view message, const boost::json::object& effect,
                                        std::string_view field) {
  if (message == "Posted" || message == "IncomeBooked" || message == "EventSettled") return &effect;
  if (message == "EventRefunded" && field == "refunded_minor") return &effect;
  if (message == "ContractReported") return &object_at(effect, "report");
  if (message == "ContractSigned") return field == "total_minor" ? &object_at(effect, "sign") : &effect;
  if (message == "ContractAmended" && field == "total_minor") return &object_at(effect, "amend");
  if (message == "ListingOpened") return &object_at(effect, "offer");
  if (message == "ListingPriced" && field == "price_minor") return &effect;
  return nullptr;
}

boost::json::array holders_after(const boost::json::object& before, const boost::json::object& effect) {
  std::map<std::string, std::uint64_t> shares;
  for (const auto* added :
       {&array_at(before, "holders"), &array_at(effect, "holders"), &array_at(effect, "to")}) {
    for (const boost::json::value& holder : *added)
      shares[text_at(object_in(holder), "oid")] += number_at(object_in(holder), "ppm");
  }
  shares[text_at(effect, "from")] -= number_at(effect, "ppm");
  boost::json::array holders;
  for (const auto& [oid, ppm] : shares) {
    if (ppm > 0) holders.emplace_back(boost::json::object{{"oid", oid}, {"ppm", ppm}});
  }
  return holders;
}

// `before` is null if the previous version is unknown.
bool follows_from_effect(const boost::json::object& change, std::string_view field, std::string_view message,
                         const boost::json::object* before) {
  const boost::json::object& effect = object_at(object_at(change, "effect"), "fields");
  const boost::json::value* value = object_at(change, "value").if_contains(field);
  if (value == nullptr) return false;
  if (field == "holders") return before == nullptr || *value == holders_after(*before, effect);
  const boost::json::object* source = stating_part(message, effect, field);
  if (source == nullptr) source = before;
  if (source == nullptr) return true;
  const boost::json::value* expected = source->if_contains(field);
  return expected != nullptr ? is_same_view(*value, *expected) : *value == "" || *value == "0" || *value == 0;
}

// Access to other subjects can be gained and lost, which leaves legitimate gaps.
bool is_always_readable(const FeedPage& page, const std::string& subject) {
  using ledger::SubjectKind;
  const auto kind = ledger::find_kind(subject);
  if (!kind || page.reads_everything()) return page.reads_everything();
  if (kind == SubjectKind::kIncome || kind == SubjectKind::kAccount)
    return subject.find("/" + page.cursor.reader) != std::string::npos;
  return kind != SubjectKind::kTradeCertificate &&
         ledger::row_of(*kind).audience == ledger::Audience::kEverybody;
}

}  // namespace

boost::json::array ValueChecker::missing_subjects(const FeedPage& page) const {
  std::set<std::string> seen;
  boost::json::array missing;
  for (const boost::json::value& change : page.changes()) {
    const auto [subject, is_first] = seen.insert(text_at(object_in(change), "subject"));
    if (is_first && number_at(object_in(change), "version") > 1 && !known_.contains(*subject))
      missing.emplace_back(*subject);
  }
  return missing;
}

Result<void> ValueChecker::check(const FeedPage& page, const boost::json::object& stored) {
  for (const auto& [subject, row] : stored)
    known_[subject] = {number_at(object_in(row), "version"), object_at(object_in(row), "value")};
  for (const boost::json::value& change : page.changes()) {
    CIRCULA_TRY(check_change(page, object_in(change)));
  }
  if (known_.size() > kKnownSubjectsMax) known_.clear();
  return {};
}

Result<void> ValueChecker::check_change(const FeedPage& page, const boost::json::object& change) {
  const std::string subject = text_at(change, "subject");
  const std::uint64_t version = number_at(change, "version");
  const auto [place, is_new] = known_.try_emplace(subject);
  Known& known = place->second;
  const bool is_next = version == known.version + 1;
  if (!is_next && !is_new && is_always_readable(page, subject))
    return error(Code::E_PROOF,
                 UserMessage("the node sent version {} of {}, but the feed expected version {}", version,
                             ledger::shown_text(subject), known.version + 1));

  const auto type = static_cast<std::uint16_t>(number_at(object_at(change, "effect"), "type"));
  const ledger::EffectType* effect = ledger::rule_book().find_effect_type(type);
  const ledger::SubjectFields* state = ledger::rule_book().find_subject_fields(subject);
  boost::json::object fields;
  for (const std::string_view field : checked_fields(state != nullptr ? state->fields()->name() : "")) {
    if (effect != nullptr &&
        !follows_from_effect(change, field, effect->fields()->name(), is_next ? &known.fields : nullptr))
      return false_change(change, fmt::format("value.{}", field));
    if (const boost::json::value* value = object_at(change, "value").if_contains(field))
      fields[field] = *value;
  }
  known = {version, std::move(fields)};
  return {};
}

}  // namespace circula::cli
