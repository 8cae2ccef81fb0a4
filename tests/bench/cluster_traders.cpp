#include "tests/bench/cluster_traders.h"

#include <stdexcept>

#include "crypto/encoding.h"
#include "crypto/key_file.h"

namespace circula::bench {
namespace {

crypto::SigningKey key_of(const cli::Cluster& cluster, const std::string& name, const std::string& usage) {
  return crypto::read_key_file(cluster.home(name) + "/keys/" + usage + ".pem").value();
}

}  // namespace

ClusterTraders::ClusterTraders(const cli::Cluster& cluster)
    : cluster_(cluster),
      seller_(key_of(cluster, "provider", "cdo")),
      buyer_(key_of(cluster, "vendor-b", "cdo")),
      registrar_(key_of(cluster, "registrar", "cdo")),
      bank_(key_of(cluster, "bank", "finance")),
      customer_(key_of(cluster, "buyer", "officer")),
      customer_finance_(key_of(cluster, "buyer", "finance")),
      seller_finance_(key_of(cluster, "provider", "finance")) {}

TradeMix::Market ClusterTraders::market() const {
  return {crypto::Digest::from(crypto::from_hex(cluster_.chain_id).value()),
          {oid_of("provider"), &seller_},
          {oid_of("vendor-b"), &buyer_},
          {oid_of("registrar"), &registrar_}};
}

TradeMix::Account ClusterTraders::account() const {
  return {oid_of("buyer"), oid_of("exchange-a"), {oid_of("bank"), &bank_}};
}

TradeMix::DealParties ClusterTraders::deal_parties() const {
  return {{oid_of("buyer"), &customer_}, &customer_finance_, &seller_finance_};
}

std::string ClusterTraders::oid_of(const std::string& name) const {
  for (const cli::ClusterMember& member : cluster_.members) {
    if (member.name == name) return member.oid;
  }
  throw std::logic_error("no " + name);
}

}  // namespace circula::bench
