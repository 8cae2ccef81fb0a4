// A plain-text mail (RFC 5322). Everything but the two addresses is base64, so no text can start a header.
#pragma once

#include <string>

#include "ledger/values/calendar.h"

namespace circula::cli::portal {

struct Mail {
  std::string from_name, from, to;
  std::string subject, body;
  std::string id;  // the same for a repeat, so that mail programs can drop it
  ledger::Seconds time_s = 0;
};

[[nodiscard]] std::string mail_message(const Mail& mail);

}  // namespace circula::cli::portal
