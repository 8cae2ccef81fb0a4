#include "ledger/format/reviewed_state.h"

#include "crypto/encoding.h"
#include "crypto/hash.h"

namespace circula::ledger {

// The digest travels as an expectation, because released record bodies cannot gain a field. Clients take it from the
// dry run, and so need no copy of the rules.
std::string reviewed_key(const ReviewedState& state) {
  std::string lines = "circula/v1/reviewed\n";
  for (const auto& [key, description] : state) lines.append(key).append(" ").append(description).append("\n");
  return std::string(kReviewedPrefix) + crypto::to_hex(crypto::sha256(lines).view());
}

Error unreviewed_error() {
  return error(Code::E_CONFLICT,
               "the draft does not bind the current state of its title, agreement or deal; review that "
               "state, and create a new draft with a dry run",
               "expects");
}

}  // namespace circula::ledger
