#include "cli/records/tier_range.h"

#include <re2/re2.h>

#include "readers/tables/vocabulary.h"

namespace circula::cli {
namespace {

constexpr const char* kTierBound = R"((\d[\d,.]*?[A-Z\p{Han}]*?))";

// 1万<X≤10万, 10万≥X>1万, X>1万且X≤10万 or (1万,10万]. The variable must mean the calls of a month, unlike 日调用量.
std::optional<TierRange> tier_inequality(std::string form) {
  static const std::string
      number = kTierBound,
      upper = "(?:" + number + R"(|\+?∞))",
      calls = "(?:[A-Z]|[每当]?月?(?:调用量|调用次数|用量|次数)|(?:MONTHLY)?(?:CALLS|VOLUME|USAGE|REQUESTS))";
  static const RE2 at_most("<=|≦|⩽"), at_least(">=|≧|⩾"),
      ascending("(?:" + number + "([<≤])" + calls + "|" + calls + "?)(?:([<≤])" + upper + ")?"),
      descending("(?:" + number + "([>≥])" + calls + "|" + calls + "?)(?:([>≥])" + number + ")?"),
      both(calls + "?([>≥])" + number + ",?(?:且|AND)?" + calls + "?([<≤])" + upper),
      // A comma separates the bounds, so it cannot also group digits.
      interval(R"(([(\[])(\d[^,]*),(?:(\d[^,]*)|\+?∞)([)\]]))");
  RE2::GlobalReplace(&form, at_most, "≤");
  RE2::GlobalReplace(&form, at_least, "≥");
  std::string from, to, from_sign, to_sign;
  const bool is_matched = RE2::FullMatch(form, ascending, &from, &from_sign, &to_sign, &to) ||
                          RE2::FullMatch(form, descending, &to, &to_sign, &from_sign, &from) ||
                          RE2::FullMatch(form, both, &from_sign, &from, &to_sign, &to) ||
                          RE2::FullMatch(form, interval, &from_sign, &from, &to, &to_sign);
  if (!is_matched || (from.empty() && to.empty())) return std::nullopt;
  const auto is_strict = [](const std::string& sign) { return sign.find_first_of("<>()") == 0; };
  return TierRange{from, to, is_strict(from_sign), is_strict(to_sign) && !to.empty()};
}

}  // namespace

std::optional<TierRange> tier_range(std::string_view text) {
  static const std::string number = kTierBound, included = R"((?:\(含\))?)", either = R"((?:\(不?含\))?)";
  static const RE2 open("[-—–/∞]+|不限量?|无限制?|无上限|不封顶|以上|超[出过]部分|UNLIMITED|NOLIMIT"),
      between(number + either + "(?:[-—–~至到]+|[<≤][A-Z]≤)" + number + included),
      at_most("(?:UPTO|前)" + number), or_fewer(number + included + "及?以[下内]" + included),
      over("(?:超过|OVER|ABOVE)" + number), or_more(number + either + R"((?:及?以上|\+))" + either);
  std::string form = tables::normalized(text);
  std::erase(form, ' ');
  if (auto inequality = tier_inequality(form)) return inequality;
  TierRange range;
  if (RE2::FullMatch(form, open) || RE2::FullMatch(form, between, &range.from, &range.to) ||
      RE2::FullMatch(form, at_most, &range.to) || RE2::FullMatch(form, or_fewer, &range.to) ||
      RE2::FullMatch(form, over, &range.from) || RE2::FullMatch(form, or_more, &range.from))
    return range;
  return std::nullopt;
}

}  // namespace circula::cli
