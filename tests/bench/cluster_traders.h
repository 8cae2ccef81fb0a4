// Who trades in the mix, of the organisations that `circula up` founds. Their keys are read from the cluster's
// directory, and must outlive the mix. Throws when something is missing there.
#pragma once

#include "cli/consortium/cluster.h"
#include "tests/bench/trade_mix.h"

namespace circula::bench {

class ClusterTraders {
 public:
  explicit ClusterTraders(const cli::Cluster& cluster);

  [[nodiscard]] TradeMix::Market market() const;
  [[nodiscard]] TradeMix::Account account() const;  // of "buyer" at "exchange-a"
  [[nodiscard]] TradeMix::DealParties deal_parties() const;

 private:
  [[nodiscard]] std::string oid_of(const std::string& name) const;

  const cli::Cluster cluster_;
  const crypto::SigningKey seller_, buyer_, registrar_, bank_, customer_, customer_finance_, seller_finance_;
};

}  // namespace circula::bench
