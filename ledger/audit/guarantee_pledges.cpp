// G7: neither party to a pledge can deprive the other of the shares.
//
// Signers, roles and the title's status come from the re-executed state at the end of the entry's block.
#include <fmt/core.h>

#include <algorithm>

#include "ledger/assets/registered.h"
#include "ledger/assets/title.h"
#include "ledger/audit/guarantee_checks.h"
#include "ledger/members/identity.h"
#include "ledger/pledges/pledge.h"

namespace circula::ledger {
namespace {

template <class Fields>
Fields state_after_block(const CheckedEntry& entry, const SubjectKey& key) {
  Fields fields;
  const auto subject = entry.audited().state->subject(key);
  if (subject && *subject) (void)fields.ParseFromString((*subject)->fields);
  return fields;
}

std::set<std::string> pledge_signers(const CheckedEntry& entry) {
  std::set<std::string> oids;
  if (entry.audited().record == nullptr) return oids;
  const auto add = [&](const std::string& key) {
    oids.insert(
        state_after_block<proto::KeyState>(entry, key_key(PublicKey::from(crypto::as_bytes(key)))).oid());
  };
  add(entry.audited().record->fields.author());
  std::ranges::for_each(entry.audited().record->fields.signers(), add);
  return oids;
}

// An organisation that changes later in the block may have been a regulator.
bool may_be_regulator(const CheckedEntry& entry, const std::string& oid) {
  const auto subject = entry.audited().state->subject(org_key(oid));
  return (subject && *subject && (*subject)->newest_entry > entry.audited().index) ||
         has_kind(state_after_block<proto::OrgState>(entry, org_key(oid)), proto::ORG_KIND_REGULATOR);
}

template <class State>
bool is_live_collateral(const CheckedEntry& entry, const SubjectKey& key) {
  const auto state = state_after_block<State>(entry, key);
  return state.status() == proto::ASSET_STATUS_CERTIFIED && entry.time_s() < state.valid_to_s();
}

void check_pledge_end(const CheckedEntry& entry, const SubjectKey& key, const proto::PledgeState& pledge,
                      const ViolationSink& sink) {
  const std::set<std::string> signers = pledge_signers(entry);
  const bool by_court =
      pledge.has_document() && std::ranges::any_of(signers, [&](const std::string& oid) {
        return oid != pledge.holder() && oid != pledge.lender() && may_be_regulator(entry, oid);
      });
  if (by_court) return;
  if (pledge.status() == proto::PLEDGE_STATUS_ENFORCED && !signers.contains(pledge.holder()))
    sink.add("forfeited", fmt::format("{} was enforced without its holder or a regulator", key));
  const ShortId title = short_id(pledge.subject());
  if (!signers.contains(pledge.lender()) &&
      (is_live_collateral<proto::AssetState>(entry, asset_key(title)) ||
       is_live_collateral<proto::ProductState>(entry, product_key(title))))
    sink.add("released", fmt::format("{} ended without its lender or a regulator", key));
}

}  // namespace

void PledgesCheck::check(const CheckedEntry& entry, const GuaranteeFacts&, const ViolationSink& sink) {
  entry.each<proto::PledgeState>(kEffectPledge, [&](const auto& key, const auto& pledge) {
    if (pledge.status() != proto::PLEDGE_STATUS_OPEN) check_pledge_end(entry, key, pledge, sink);
  });
  entry.each<proto::PledgedState>(kEffectPledgesListed, [&](const auto& key, const auto& listed) {
    listed_.erase(id_in_key(key));
    if (!listed.pledges().empty()) listed_[id_in_key(key)] = listed;
  });
  if (listed_.empty()) return;

  const auto impair = [&](const std::string& title, bool any_right) {
    for (const proto::PledgedShare& share : value_or_empty(listed_, title).pledges()) {
      if ((any_right || share.right() == proto::RIGHT_KIND_OPERATION) &&
          !pledge_signers(entry).contains(share.lender()))
        sink.add("impaired",
                 fmt::format(
                     "the title of {} was deregistered, retired or licensed exclusively without its lender",
                     pledge_key(short_id(share.pledge()))));
    }
  };
  entry.each<proto::TitleRequestState>(kEffectRequestDecided, [&](const auto&, const auto& request) {
    if (request.has_deregister() && request.status() == proto::TITLE_REQUEST_STATUS_COUNTED)
      impair(id_in_field(request.subject()), true);
  });
  for (const SubjectKey& key : entry.subjects({effect_number::kProductRetired}))
    impair(id_in_key(key), false);
  entry.each<proto::GrantState>(effect_number::kGrant, [&](const auto& key, const auto& grant) {
    if (entry.creates(key) && grant.grant().empty() && grant.terms().exclusivity() != proto::EXCLUSIVITY_NONE)
      impair(id_in_field(grant.subject()), false);
  });
}

}  // namespace circula::ledger
