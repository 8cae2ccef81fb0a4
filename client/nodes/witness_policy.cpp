#include "client/nodes/witness_policy.h"

#include <algorithm>

#include "client/nodes/subject_path.h"

namespace circula::cli {
namespace {

constexpr std::string_view kOutsidePrefix = "outside:";
constexpr std::string_view kWitnessedQuorum = "witnessed";

void remove_witnesses(crypto::Policy& policy) {
  const auto both = std::ranges::find(policy.groups, kWitnessedQuorum, &crypto::Policy::Group::name);
  if (both == policy.groups.end() || required_witnesses(policy).keys.empty()) return;
  policy.quorum = both->members.front();
  std::erase_if(policy.witnesses,
                [](const auto& witness) { return witness.name.starts_with(kOutsidePrefix); });
  std::erase_if(policy.groups, [](const auto& group) {
    return group.name == kWitnessGroup || group.name == kWitnessedQuorum;
  });
}

}  // namespace

RequiredWitnesses required_witnesses(const crypto::Policy& policy) {
  const auto group = std::ranges::find(policy.groups, kWitnessGroup, &crypto::Policy::Group::name);
  if (policy.quorum != kWitnessedQuorum || group == policy.groups.end()) return {};
  RequiredWitnesses required{{}, group->threshold};
  for (const crypto::Policy::Witness& witness : policy.witnesses) {
    if (witness.name.starts_with(kOutsidePrefix) && std::ranges::count(group->members, witness.name) > 0)
      required.keys.push_back(witness.key);
  }
  return required;
}

crypto::Policy with_witnesses(crypto::Policy policy, const RequiredWitnesses& required) {
  if (required.keys.empty()) return policy;
  remove_witnesses(policy);
  crypto::Policy::Group outside{std::string(kWitnessGroup), required.threshold, {}};
  for (const crypto::VerifierKey& key : required.keys) {
    outside.members.push_back(std::string(kOutsidePrefix) + key.name);
    policy.witnesses.push_back({outside.members.back(), key, {}});
  }
  policy.groups.push_back(outside);
  policy.groups.push_back({std::string(kWitnessedQuorum), 2, {policy.quorum, outside.name}});
  policy.quorum = kWitnessedQuorum;
  return policy;
}

std::string witness_query(const RequiredWitnesses& required) {
  std::string names;
  for (const crypto::VerifierKey& key : required.keys)
    names += (names.empty() ? "" : ",") + percent_encoded(key.name);
  return "witnesses=" + names + "&quorum=" + std::to_string(required.threshold);
}

std::uint64_t final_at_s(const crypto::AcceptedCheckpoint& checkpoint) {
  std::uint64_t latest_s = 0;
  for (const auto& cosigner : checkpoint.cosigners) {
    if (!cosigner.name.starts_with(kOutsidePrefix)) latest_s = std::max(latest_s, cosigner.time_s);
  }
  return latest_s;
}

}  // namespace circula::cli
