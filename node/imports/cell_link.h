// Explains and repairs links that the ledger would refuse.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace circula::node::imports {

struct LinkFault {
  std::string cause;  // a problem in definitions/import/words.json
  std::string detail = {};
};

// A catalogue entry's page may use http://, but a listing's links may not.
[[nodiscard]] std::optional<LinkFault> link_fault(const std::string& link, bool allows_http,
                                                  std::uint32_t rules);

// Browsers display links with their non-ASCII characters decoded. This encodes them again.
[[nodiscard]] std::string ascii_link(std::string_view link);

// With an accepted scheme, a lower-case host and percent-encoded special characters. Other faults remain.
[[nodiscard]] std::string repaired_link(std::string_view link, bool allows_http);

}  // namespace circula::node::imports
