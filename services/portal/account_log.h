// Attempts at site accounts, and their log (docs/reference/portal.md, "Account log").
#pragma once

#include "services/portal/call.h"

namespace circula::cli::portal {

struct Attempt {
  const char* event;
  std::string device, mail = {};  // the address identifies the account if the device does not
};

// A transaction that logs its result. After a wrong code or password it also commits, so that the attempt is counted.
[[nodiscard]] Answer write_attempt(const Call& call, const Attempt& attempt,
                                   const std::function<Answer(Sql&)>& work);
void forget_old_attempts(Sql& sql);

}  // namespace circula::cli::portal
