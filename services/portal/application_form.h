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
  bool holds_keys = false;  // every key has signed a token; anybody can copy a proof of possession
};

[[nodiscard]] Result<ApplicationForm> parse_application(const Call& call, const boost::json::object& body);

}  // namespace circula::cli::portal
