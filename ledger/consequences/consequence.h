// A consequence of a record, as a dry run reports it to the signers (docs/reference/api.md, "Consequences"). It is
// derived from the record's effects and is not part of consensus.
#pragma once

#include <boost/json/object.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/format/subject.h"

namespace circula::ledger {

struct Consequence {
  // In the order of a review.
  enum class Kind : std::uint8_t { kUnusual, kMoney, kChange, kIrreversible, kDeadline, kNext };

  Kind kind{};
  std::string_view code;  // selects the phrase "consequence.CODE" of definitions/summaries/catalogue.json
  std::vector<SubjectKey> subjects;  // it discloses these, so only a reader of all of them may see it
  boost::json::object values = {};   // in the JSON form of the API
};

}  // namespace circula::ledger
