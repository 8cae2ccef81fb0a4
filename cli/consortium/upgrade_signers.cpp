#include "cli/consortium/upgrade_signers.h"

#include <algorithm>
#include <boost/json.hpp>
#include <filesystem>

#include "crypto/try.h"
#include "ledger/members/identity.pb.h"

namespace circula::cli {
namespace {

Result<void> add_valid_officers(Names& names, const std::string& oid, UpgradeSigners& signers) {
  CIRCULA_TRY(const auto fields, names.fields("org/" + oid));
  ledger::proto::OrgState organisation;
  CIRCULA_TRY(ledger::message_from_json(fields, organisation));
  const auto now_s = static_cast<std::int64_t>(signers.council.time_ms / 1000);
  for (const ledger::proto::OfficerKey& key : organisation.officers()) {
    if (key.public_key().size() == PublicKey::kSize && key.not_before_s() <= now_s &&
        (key.not_after_s() == 0 || now_s < key.not_after_s()))
      signers.officers[PublicKey::from(crypto::as_bytes(key.public_key()))] = oid;
  }
  return {};
}

Result<void> add_officer_files(const Home& home, UpgradeSigners& signers) {
  CIRCULA_TRY(const auto keys, list_keys(home));
  for (const StoredKey& stored : keys) {
    if (signers.officers.contains(stored.key)) signers.key_files.emplace(stored.key, stored.path);
  }
  return {};
}

std::optional<PublicKey> preferred_officer(const UpgradeSigners& signers, const std::string& oid) {
  std::optional<PublicKey> found;
  for (const auto& [key, owner] : signers.officers) {
    if (owner == oid && (!found || signers.key_files.contains(key))) found = key;
  }
  return found;
}

}  // namespace

std::optional<Cluster> cluster_around(const Home& home) {
  std::error_code failed;
  const auto homes = std::filesystem::canonical(home.directory, failed).parent_path();
  if (failed || homes.filename() != "homes") return std::nullopt;
  const auto cluster = read_cluster(homes.parent_path().string());
  if (!cluster || cluster->chain_id != home.settings.chain_id) return std::nullopt;
  return *cluster;
}

Result<UpgradeSigners> UpgradeSigners::find(Names& names, const Home& home) {
  CIRCULA_TRY(const auto council, Council::now(names));
  UpgradeSigners signers{council, {}, {}};
  std::vector<std::string> eligible = council.vetoers;
  for (const Council::Voter& voter : council.voters) add_once(eligible, voter.oid);
  for (const std::string& oid : eligible) {
    CIRCULA_TRY(add_valid_officers(names, oid, signers));
  }
  CIRCULA_TRY(add_officer_files(home, signers));
  const Cluster cluster = cluster_around(home).value_or(Cluster());
  for (const ClusterMember& member : cluster.members) {
    if (!std::ranges::contains(eligible, member.oid)) continue;
    CIRCULA_TRY(const auto other, open_home(cluster.home(member.name), ""));
    CIRCULA_TRY(add_officer_files(other, signers));
  }
  return signers;
}

Result<UpgradeSigners::Officers> UpgradeSigners::choose(Names& names, const Signatures& present,
                                                        const std::vector<std::string>& wanted) const {
  std::vector<std::string> approved, remote;
  for (const auto& [key, oid] : officers) {
    if (present.contains(key)) add_once(approved, oid);
  }
  for (const Council::Voter& voter : council.voters) {
    const auto key = preferred_officer(*this, voter.oid);
    if (!key || !key_files.contains(*key)) remote.push_back(voter.oid);
  }
  Demand demand = demand_of(council, ledger::proto::Proposal());
  demand.owners = council.vetoers;
  demand.owners.insert(demand.owners.end(), wanted.begin(), wanted.end());
  const std::vector<std::string> enough = enough_signers(names, council, demand, approved, remote);
  if (enough.empty() || !missing(names, council, demand, enough).empty())
    return error(Code::E_QUORUM, "too few voters can approve the upgrade; reinstate their operators first");
  Officers chosen;
  for (const std::string& oid : enough) {
    if (std::ranges::contains(approved, oid)) continue;
    const auto key = preferred_officer(*this, oid);
    if (!key)
      return error(
          Code::E_ROLE,
          UserMessage(
              "{} has no officer who can approve the upgrade; use --signer to choose operators of voters",
              names.display(oid)));
    chosen[*key] = oid;
  }
  return chosen;
}

}  // namespace circula::cli
