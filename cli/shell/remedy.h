// Chooses the advice under an error. The outcome table has one remedy for each code, but a code has many causes.
#pragma once

#include <string>
#include <string_view>

#include "ledger/values/outcome.h"

namespace circula::cli {

// The fix in a detail of the form "fault; fix", as a sentence. Empty if the detail has none.
[[nodiscard]] std::string fix_in_detail(std::string_view detail);

// The English advice for an error of the command at this path. Empty if the detail already contains the fix.
[[nodiscard]] UserMessage fitting_remedy(const ledger::Error& error, std::string_view command);

// The suffix that names an error's field, in the output language. Empty without a field.
[[nodiscard]] std::string field_suffix(const std::string& field);

}  // namespace circula::cli
