// The properties of a TLS certificate that every client checks, whichever authorities it trusts.
//
// Thread rule: a value.
#pragma once

#include "client/result.h"
#include "ledger/values/calendar.h"

namespace circula::cli::service {

class Certificate {
 public:
  // `chain` is in PEM, with the server's certificate first. `origin` is the URL that it serves.
  Certificate(std::string_view chain, std::string origin);

  // By the wall clock. Includes the intermediate certificates that a client needs. E_CONFIG.
  [[nodiscard]] Result<void> check_period() const;
  [[nodiscard]] Result<void> check_name() const;
  [[nodiscard]] ledger::Seconds end_s() const { return period_.to; }

 private:
  std::string origin_;
  ledger::Period period_{ledger::kTimeMin, ledger::kTimeMax};
  bool matches_name_ = false;
};

[[nodiscard]] std::string host_of_origin(std::string_view origin);

}  // namespace circula::cli::service
