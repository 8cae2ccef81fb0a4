// Creates a site account as a browser does: it confirms an address and applies for a key, which an officer registers.
#pragma once

#include <string>

#include "demo/market/demo_checks.h"

namespace circula::cli {

struct DemoAccount {
  std::string address;
  std::string password;
  std::string device_secret;       // of a remembered device, in hex
  std::string recovery_code = {};  // a clerk has none
};

[[nodiscard]] ledger::Result<DemoAccount> create_demo_account(const DemoSubject& demo, DemoPortal& site,
                                                              const std::string& alias);

}  // namespace circula::cli
