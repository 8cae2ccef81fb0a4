#include "cli/records/tier_range.h"

#include <re2/re2.h>

#include "readers/tables/vocabulary.h"

namespace circula::cli {

std::optional<TierRange> tier_range(std::string_view text) {
  static const std::string number = R"((\d[\d,.]*?[A-Z\p{Han}]*?))", included = R"((?:\(含\))?)",
                           either = R"((?:\(不?含\))?)";
  static const RE2 open("[-—–/∞]+|不限量?|无限制?|无上限|不封顶|以上|超[出过]部分|UNLIMITED|NOLIMIT"),
      between(number + either + "(?:[-—–~至到]+|[<≤][A-Z]≤)" + number + included),
      at_most("(?:[A-Z]?≤|<=|UPTO|前)" + number), or_fewer(number + included + "及?以[下内]" + included),
      over("(?:[A-Z]?[>≥]=?|超过|OVER|ABOVE)" + number),
      or_more(number + either + R"((?:及?以上|\+))" + either);
  std::string form = tables::normalized(text);
  std::erase(form, ' ');
  TierRange range;
  if (RE2::FullMatch(form, open) || RE2::FullMatch(form, between, &range.from, &range.to) ||
      RE2::FullMatch(form, at_most, &range.to) || RE2::FullMatch(form, or_fewer, &range.to) ||
      RE2::FullMatch(form, over, &range.from) || RE2::FullMatch(form, or_more, &range.from))
    return range;
  return std::nullopt;
}

}  // namespace circula::cli
