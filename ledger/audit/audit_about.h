// What a finding is about, for people: the record with its objects, amounts and parties.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "ledger/audit/audit_rule.h"

namespace circula::ledger {

// "23 SETTLE, ct-…, 10,000.00 CNY, signed by 9131…"; of due work what it is about.
[[nodiscard]] std::string about_entry(const AuditedEntry& entry, const AuditedState& state);

// With ids as people have them: "hold/ct-…/1" in place of the subject's key.
[[nodiscard]] std::string with_readable_ids(std::string_view text);

// Adds the names of the organisations whose codes stand in the text, as the ledger has them. Anybody can choose a
// name: it stands beside the code, never in its place.
void add_names(std::string_view text, const Ledger& ledger, std::map<std::string, std::string>& names);

}  // namespace circula::ledger
