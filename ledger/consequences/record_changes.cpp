// Consequences come from a dry run, because signed bytes cannot reveal a bill or an old price. They are
// unverified, so clients show them apart from the signing summary.
#include "ledger/consequences/record_changes.h"

namespace circula::ledger {

std::string key_part(const SubjectKey& key, std::size_t position) {
  std::string_view rest = key;
  for (; position > 0; --position) {
    const std::size_t slash = rest.find('/');
    assume(slash != std::string_view::npos, "the key has this part");
    rest.remove_prefix(slash + 1);
  }
  return std::string(rest.substr(0, rest.find('/')));
}

}  // namespace circula::ledger
