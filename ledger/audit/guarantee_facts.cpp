#include "ledger/audit/guarantee_facts.h"

#include <algorithm>

#include "ledger/assets/asset.h"
#include "ledger/assets/certificate.pb.h"
#include "ledger/assets/product.pb.h"
#include "ledger/assets/title.h"
#include "ledger/money/account.h"
#include "ledger/trade/contract.h"
#include "ledger/values/feature.h"

namespace circula::ledger {

CheckedEntry::CheckedEntry(const AuditedEntry& entry, std::uint32_t rules)
    : entry_(entry), is_legacy_(!has_feature(rules, Feature::kGuarantees)) {
  for (const AppliedEffect& applied : entry.effects) {
    if (auto effect = decode_effect(applied.bytes))
      effects_.emplace_back(&applied.subject, *std::move(effect));
  }
}

std::vector<SubjectKey> CheckedEntry::subjects(std::initializer_list<std::uint16_t> types) const {
  std::vector<SubjectKey> keys;
  for (const auto& [key, effect] : effects_) {
    if (std::ranges::count(types, effect.type) > 0) keys.push_back(*key);
  }
  return keys;
}

bool CheckedEntry::creates(const SubjectKey& key) const {
  return std::ranges::any_of(effects_,
                             [&](const auto& one) { return *one.first == key && one.second.seq == 0; });
}

AuditedAccount::AuditedAccount(const SubjectKey& key) : kind(id_in_key(key)) {
  const std::size_t oid_at = key.find('/', key.find('/') + 1) + 1, venue_at = key.find('@');
  oid = key.substr(oid_at, venue_at - oid_at);
  venue = key.substr(venue_at + 1);
}

void GuaranteeFacts::follow(const CheckedEntry& entry) {
  follow_titles(entry);
  entry.each<proto::GrantState>(effect_number::kGrant, [&](const auto& key, const auto& grant) {
    grants_.follow(key, grant, entry.time_s());
  });
  entry.each<proto::LicenceGranted>(effect_number::kLicenceGranted, [&](const auto& key,
                                                                        const auto& granted) {
    const proto::LicenceState& licence = granted.licence();
    deals_[id_in_key(key)] = {{id_in_field(licence.product()), licence.product_version()}, entry.is_legacy()};
  });
  entry.each<proto::ContractReported>(kEffectContractReported, [&](const auto& key, const auto& reported) {
    const std::string product = id_in_field(reported.report().product());
    deals_[id_in_key(key)] = {{product, title(product).newest}, entry.is_legacy()};
  });
  entry.each<proto::BankAppointed>(kEffectBankAppointed, [&](const auto& key, const auto& appointed) {
    auto& terms = banks_[key.substr(key.find('/') + 1)];
    terms[terms.empty() ? 0 : entry.time_s() + 1] = appointed.bank();
  });
}

void GuaranteeFacts::follow_titles(const CheckedEntry& entry) {
  created_.clear();
  entry.each<proto::AssetRegistered>(kEffectAssetRegistered, [&](const auto& key, const auto& registered) {
    if (!entry.creates(key)) return;  // a change of the description
    Title& asset = titles_[id_in_key(key)];
    asset.key = key;
    asset.maker = registered.applicant();
    asset.digest = id_in_field(registered.description().content().digest());
    for (const proto::AssetSource& source : registered.description().sources()) {
      if (!source.asset().empty()) asset.inputs[0].emplace_back(id_in_field(source.asset()), 0);
    }
    created_.emplace_back(id_in_key(key), 0);
  });
  entry.each<proto::ProductVersionOpened>(effect_number::kProductVersionOpened,
                                          [&](const auto& key, const auto& opened) {
                                            Title& product = titles_[id_in_key(key)];
                                            product.key = key;
                                            product.maker = opened.maker();
                                            product.newest = opened.version();
                                          });
  entry.each<proto::ProductVersionMade>(
      effect_number::kProductVersionMade, [&](const auto& key, const auto& made) {
        Title& product = titles_[id_in_key(key)];
        for (const proto::ProductInput& input : made.description().inputs())
          product.inputs[product.newest].emplace_back(id_in_field(input.subject()), input.version());
        created_.emplace_back(id_in_key(key), product.newest);
      });
  entry.each<proto::TitleState>(kEffectTitleNoted, [&](const auto& key, const auto& state) {
    titles_[id_in_key(key)].group = id_in_field(state.grouped());
  });
  entry.each<proto::CertificateIssued>(
      effect_number::kCertificateIssued,
      [&](const auto&, const auto& issued) { titles_[id_in_field(issued.asset())].certified = true; });
}

const GuaranteeFacts::Title& GuaranteeFacts::title(const std::string& id) const {
  return titles_.value_or_empty(id);
}

const std::vector<GuaranteeFacts::Version>& GuaranteeFacts::inputs(const Version& version) const {
  return value_or_empty(title(version.first).inputs, version.second);
}

bool GuaranteeFacts::are_twins(const std::string& one, const std::string& other) const {
  const auto covers = [&](const std::string& data) {
    return !data.empty() && (data == title(other).digest || data == title(other).group);
  };
  return one != other && (covers(title(one).digest) || covers(title(one).group));
}

const GuaranteeFacts::Deal& GuaranteeFacts::deal(const std::string& contract) const {
  return deals_.value_or_empty(contract);
}

std::string GuaranteeFacts::bank(const std::string& venue, std::int64_t time_s) const {
  const auto& terms = value_or_empty(banks_, venue);
  const auto next = terms.upper_bound(time_s);
  return next == terms.begin() ? std::string() : std::prev(next)->second;
}

bool is_running_at(const proto::LicenceTerms& terms, std::int64_t time_s) {
  return terms.from_s() <= time_s && time_s < terms.to_s();
}

bool permits_derivation(const proto::LicenceTerms& terms) {
  return std::ranges::count(terms.acts(), int{proto::LICENCE_ACT_DERIVE}) > 0;
}

}  // namespace circula::ledger
