// The fictional content of the demo's portal: the exchange's identity, an application to join, and messages.
#pragma once

#include <boost/json/object.hpp>
#include <span>
#include <string>

#include "cli/consortium/fictional_names.h"
#include "crypto/ed25519.h"
#include "crypto/hash.h"

namespace circula::cli {

extern const std::string_view kDemoLogo;

// portal.toml. `nodes` is an array of URLs.
[[nodiscard]] std::string demo_portal_settings(Language language, const std::string& nodes, int port,
                                               int mail_port, const std::string& hosting);
// An item of an application's `keys`.
[[nodiscard]] boost::json::object application_key(const crypto::Digest& chain_id, const std::string& oid,
                                                  const crypto::SigningKey& key, const char* usage,
                                                  const std::string& person);
[[nodiscard]] boost::json::object demo_application(Language language, const crypto::Digest& chain_id,
                                                   const crypto::SigningKey& key);

enum class DemoThread : std::uint8_t { kEnquiry, kOrder, kDispute, kApplication };

struct DemoMessage {
  DemoThread thread;
  std::string_view from;  // a member's alias; empty for the applicant
  Bilingual text;
  std::string_view offer_minor = {};
};
[[nodiscard]] std::span<const DemoMessage> demo_messages();

}  // namespace circula::cli
