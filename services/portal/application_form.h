// Checks what an applicant sends. It is anonymous input, so every member has a limit and no other is kept.
#pragma once

#include "services/portal/call.h"

namespace circula::cli::portal {

inline constexpr std::size_t kKeyNameBytesMax = 60;

struct ApplicationForm {
  std::string kind, oid;
  boost::json::object details;  // keys, replaces, profile, contact and language
  std::string licence_name = {};
  crypto::Bytes licence = {};
};

// `key` is the token's, in hex.
[[nodiscard]] Result<ApplicationForm> parse_application(const boost::json::object& body,
                                                        const std::string& key,
                                                        const crypto::Digest& chain_id);

}  // namespace circula::cli::portal
