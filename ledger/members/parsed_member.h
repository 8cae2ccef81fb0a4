// Admission, verification and execution each read the organisation and key behind every record, and these rarely change.
#pragma once

#include <functional>

#include "ledger/state/parsed_fields.h"

namespace circula::ledger {

// Parses an OrgState or a KeyState. Unlike read_cached(), it remembers a few hundred of them, beyond the current block.
template <class Fields>
[[nodiscard]] std::shared_ptr<const Fields> parse_member(const std::string& bytes) {
  thread_local std::array<ParsedFields<Fields>, 32> buckets;
  return buckets[std::hash<std::string>()(bytes) % buckets.size()].of(bytes);
}

}  // namespace circula::ledger
