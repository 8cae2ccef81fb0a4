#include "cli/records/policy_rules.h"

#include <re2/re2.h>
#include <boost/algorithm/string/case_conv.hpp>
#include <boost/json.hpp>
#include <sstream>

#include "cli/shell/command.h"
#include "crypto/try.h"
#include "ledger/families.h"
#include "ledger/values/nearest_name.h"

namespace circula::cli {
namespace {

Result<std::uint32_t> policy_record_type(const std::string& typed) {
  std::vector<std::string> known;
  for (const ledger::Family* family : ledger::rule_book().newest().families()) {
    for (const ledger::RecordType& type : family->records) {
      known.push_back(boost::to_lower_copy(std::string(type.name)));
      if (known.back() == boost::to_lower_copy(typed)) return type.number;
    }
  }
  return error(Code::E_USAGE, UserMessage("unknown record type \"{}\" in --rule", typed)
                                  .followed_by(ledger::nearest_name_hint(typed, known)));
}

Result<boost::json::object> parse_policy_rule(const std::string& text,
                                              const ThresholdReader& read_threshold) {
  static const RE2 form(R"(([\w-]+)(?::(\d[^:]*))?(?::grade([1-5]))?:((?:(?:officer|cdo|finance)(?:,|$))+))");
  std::string type, amount, grade, usages;
  if (!RE2::FullMatch(text, form, &type, &amount, &grade, &usages))
    return error(Code::E_USAGE, UserMessage("--rule must have the form TYPE[:AMOUNT][:gradeN]:KEYS, where "
                                            "the keys are officer, cdo or finance, not \"{}\"",
                                            text));
  boost::json::object rule;
  CIRCULA_TRY(rule["record_type"], policy_record_type(type));
  if (amount.find_first_not_of("0.") != std::string::npos) {
    CIRCULA_TRY(rule["min_amount_minor"], read_threshold(amount));
  }
  if (!grade.empty()) rule["min_grade"] = grade.front() - '0';
  std::istringstream list(usages);
  for (std::string usage; std::getline(list, usage, ',');)
    ++rule.emplace(usage + "_keys", 0).first->value().as_int64();
  return rule;
}

}  // namespace

Result<boost::json::array> parse_policy_rules(const std::vector<std::string>& pieces,
                                              const ThresholdReader& read_threshold) {
  static const RE2 start(R"(^\D[^:]*:)");
  std::vector<std::string> texts;
  for (const std::string& piece : pieces) {
    if (texts.empty() || RE2::PartialMatch(piece, start)) {
      texts.push_back(piece);
    } else {
      texts.back() += "," + piece;
    }
  }
  boost::json::array rules;
  for (const std::string& text : texts) {
    CIRCULA_TRY(auto rule, parse_policy_rule(text, read_threshold));
    rules.push_back(std::move(rule));
  }
  return rules;
}

}  // namespace circula::cli
