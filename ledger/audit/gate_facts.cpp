#include "ledger/audit/gate_facts.h"

#include <algorithm>

#include "ledger/assets/asset.h"
#include "ledger/assets/title.h"
#include "ledger/attestations/attestation.h"
#include "ledger/decisions/matter.h"
#include "ledger/members/identity.h"
#include "ledger/members/organisation.h"

namespace circula::ledger {
namespace {

template <class Description>
GateFacts::Data declared_classification(const Description& description) {
  const int level = description.personal_information();
  return {description.grade(), level > proto::PERSONAL_INFORMATION_ANONYMISED ? level : 0};
}

}  // namespace

void GateFacts::Data::include(const Data& other) {
  grade = std::max(grade, other.grade);
  personal = std::max(personal, other.personal);
  assets.insert(other.assets.begin(), other.assets.end());
  lowered.insert(other.lowered.begin(), other.lowered.end());
}

void GateFacts::follow(const CheckedEntry& entry) {
  follow_titles(entry);
  const auto locate = [&](const auto& key, const auto& effect) {
    regions_[id_in_key(key)] = effect.profile().region();
  };
  entry.each<proto::OrgRegistered>(kEffectOrgRegistered, locate);
  entry.each<proto::OrgUpdated>(kEffectOrgUpdated, locate);
  entry.each<proto::StandingSet>(kEffectStanding, [&](const auto& key, const auto& set) {
    regions_[id_in_key(key)] = set.standing().region();
  });
  entry.each<proto::AttestationState>(kEffectAttested, [&](const auto& key, const auto& issued) {
    if (!issued.has_erasure()) attestations_[key] = issued;
  });
  for (const SubjectKey& key : entry.subjects({kEffectAttestationRevoked})) attestations_.erase(key);
  entry.each<proto::Terms>(kEffectTerms, [&](const auto&, const auto& terms) { terms_ = terms; });
}

void GateFacts::follow_titles(const CheckedEntry& entry) {
  entry.each<proto::TitleState>(kEffectTitleApplied, [&](const auto& key, const auto& applied) {
    titles_[id_in_key(key)].applicants = {applied.applicants().begin(), applied.applicants().end()};
  });
  entry.each<proto::AssetRegistered>(kEffectAssetRegistered, [&](const auto& key, const auto& registered) {
    const std::string id = id_in_key(key);
    titles_[id].applicant = registered.applicant();
    Data asset = declared_classification(registered.description());
    if (asset.personal != 0) asset.assets.insert(id);
    for (const proto::AssetSource& source : registered.description().sources())
      asset.include(data({id_in_field(source.asset()), 0}));
    data_[{id, 0}].include(asset);
  });
  entry.each<proto::ProductVersionOpened>(effect_number::kProductVersionOpened,
                                          [&](const auto& key, const auto& opened) {
                                            Title& product = titles_[id_in_key(key)];
                                            product.applicant = opened.maker();
                                            product.newest = opened.version();
                                          });
  entry.each<proto::ProductVersionMade>(
      effect_number::kProductVersionMade, [&](const auto& key, const auto& made) {
        add_version({id_in_key(key), title(id_in_key(key)).newest}, made.description());
      });
}

void GateFacts::add_version(const Version& version, const proto::ProductDescription& description) {
  Data inputs;
  for (const proto::ProductInput& input : description.inputs())
    inputs.include(data({id_in_field(input.subject()), input.version()}));
  Data made = declared_classification(description);
  made.lowered = inputs.lowered;
  if (made.grade < inputs.grade || made.personal < inputs.personal) made.lowered.insert(version);
  if (made.personal != 0) made.assets = inputs.assets;
  data_[{version.first, 0}].include(made);
  data_[version] = std::move(made);
}

bool GateFacts::is_important(const std::string& title) const {
  return data({title, 0}).grade >= kGradeImportant;
}

bool GateFacts::is_abroad(const std::string& oid) const {
  static const std::set<std::string> outside{"71", "81", "82"};
  return oid.starts_with("lei:") || (oid.size() > 4 && outside.contains(oid.substr(2, 2))) ||
         outside.contains(value_or_empty(regions_, oid).substr(0, 2));
}

const proto::AttestationState* GateFacts::attestation(const SubjectKey& key, std::int64_t time_s) const {
  const proto::AttestationState* found = attestations_.find(key);
  return found != nullptr && time_s < found->to_s() ? found : nullptr;
}

}  // namespace circula::ledger
