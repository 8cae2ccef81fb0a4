#include "services/connector/judge.h"

#include <fmt/core.h>
#include <boost/json.hpp>

#include "client/nodes/responses.h"
#include "crypto/try.h"
#include "ledger/trade/monthly.h"
#include "node/runtime/clock.h"
#include "services/connector/token.h"

namespace circula::cli::connector {
namespace {

using ledger::Permission;

Error foreign_token() {
  return error(Code::E_NOT_PARTY,
               "the token's key does not belong to the recipient of a deal that this connector serves");
}

Error unproven_entitlement() {
  return error(Code::E_UNAVAILABLE, "the connector cannot prove this entitlement yet");
}

// A metered month starts with its hold, which the seller's first count pins.
bool is_proven_milestone(const Deal& deal, std::uint32_t n, Seconds now_s) {
  const auto* milestone = deal.milestone(n);
  if (milestone == nullptr) return false;
  if (!ledger::is_metered(*milestone)) return ledger::has_standing_delivery(*milestone);
  return milestone->status() == ledger::proto::CONTRACT_STATUS_DELIVERING &&
         ledger::month_around(now_s).contains(milestone->due_s());
}

std::vector<std::uint32_t> proven_milestones(const Deal& deal, const std::vector<std::uint64_t>& reported,
                                             Seconds now_s) {
  std::vector<std::uint32_t> proven;
  for (const std::uint64_t n : reported) {
    if (is_proven_milestone(deal, static_cast<std::uint32_t>(n), now_s))
      proven.push_back(static_cast<std::uint32_t>(n));
  }
  return proven;
}

Result<Permission> proven_permission(const Decision& decision, api::Permission reported,
                                     bool (*is_in_terms)(const Deal&), Seconds key_end_s) {
  CIRCULA_TRY(check_allowed(reported));
  const Deal& deal = *decision.deal;
  const Seconds end_s = std::max<Seconds>(std::min(reported.end_s(), key_end_s), 0);
  Permission permission{std::min(end_s, deal.end_s)};
  if (is_in_terms(deal) && decision.time_s < deal.end_s)
    permission.milestones = proven_milestones(deal, reported.milestones(), decision.time_s);
  if (const auto& renewal = decision.renewal;
      renewal && renewal->id == reported.renewal().contract() && is_in_terms(*renewal)) {
    auto milestones = proven_milestones(*renewal, reported.renewal().milestones(), decision.time_s);
    if (!milestones.empty()) {
      permission.end_s = std::min(end_s, renewal->end_s);
      permission.renewal = {{}, renewal->version, std::move(milestones)};
    }
  }
  // Without the renewal's proof, the updates are only those of the contract's own periods.
  if (permission.renewal || !reported.has_renewal()) permission.updates_end_s = reported.updates_end_s();
  if (permission.renewal) return permission;
  const auto* first = deal.milestone(1);
  if (!is_in_terms(deal) || !deal.is_running || (first != nullptr && permission.milestones.empty()))
    return unproven_entitlement();
  if (first == nullptr || !ledger::is_metered(*first)) return permission;
  permission.end_s = std::min(permission.end_s, ledger::month_around(decision.time_s).to);
  CIRCULA_TRY(permission.units_max, count_at(reported, "units_max"));
  CIRCULA_TRY(permission.units, count_at(reported, "units"));
  return permission;
}

}  // namespace

Seconds Decision::now_s() const { return is_scripted ? time_s : std::max(time_s, wall_seconds()); }

Result<const Publications*> Judge::published_for(const std::string& id) {
  if (const auto known = published_.find(id); known != published_.end()) return &known->second;
  CIRCULA_TRY(auto publications, site_.store.publications(id));
  return &(published_[id] = std::move(publications));
}

Result<void> Judge::identify(const Question& question, api::Entitlement entitlement,
                             api::EntitlementsKeysItem key, bool may_prove, Decision& decision) {
  if (question.previous) {
    decision.deal = question.previous->deal;
    decision.is_system_key = question.previous->is_system_key;
  }
  CIRCULA_TRY(check_allowed(key));
  const std::string provider = entitlement.provider();
  if (!site_.serves(provider) || entitlement.recipient() != key.oid()) return foreign_token();
  if (decision.deal && (!may_prove || decision.deal->version >= entitlement.version())) return {};

  const auto prove = [&]() -> Result<Deal> {
    CIRCULA_TRY(auto deal, prove_deal(uplink_.client, question.claimant.subject));
    std::string owner = deal.recipient;
    if (!decision.deal) {
      CIRCULA_TRY(const auto state, proven_fields<ledger::proto::KeyState>(
                                        uplink_.client, ledger::key_key(question.claimant.key)));
      if (!state || state->usage() == ledger::proto::KEY_USAGE_AUDIT) return contradicted_node();
      owner = state->oid();
      decision.is_system_key = state->usage() == ledger::proto::KEY_USAGE_SYSTEM;
    }
    if (deal.provider == provider && deal.recipient == owner) return deal;
    return contradicted_node();
  };
  auto proven = prove();
  site_.problems.report("proofs", ProblemKind::kUnproven, question.claimant.subject, proven);
  if (proven) decision.deal = std::make_shared<const Deal>(std::move(*proven));
  return decision.deal ? Result<void>() : unproven_entitlement();
}

void Judge::prove_renewal(const Question& question, api::Entitlement entitlement, bool may_prove,
                          Decision& decision) {
  // A node that is rebuilding its views reports no subscription.
  if (question.previous) decision.subscription = question.previous->subscription;
  if (entitlement.has_subscription()) decision.subscription = entitlement.subscription().contracts();
  const auto reported =
      (entitlement.files().has_renewal() ? entitlement.files() : entitlement.api()).renewal();
  const std::string id = reported.contract();
  if (id.empty()) return;
  if (question.previous && question.previous->renewal && question.previous->renewal->id == id)
    decision.renewal = question.previous->renewal;
  if (decision.renewal && (!may_prove || decision.renewal->version >= reported.version())) return;
  auto proven = prove_deal(uplink_.client, id);
  const auto sale_of = [](const Deal& one) {
    return std::tie(one.provider, one.recipient, one.contract.listing(), one.title_version);
  };
  if (proven && (proven->milestone(1) == nullptr || sale_of(*proven) != sale_of(*decision.deal)))
    proven = contradicted_node();
  site_.problems.report("proofs", ProblemKind::kUnproven, id, proven);
  if (proven) decision.renewal = std::make_shared<const Deal>(std::move(*proven));
}

Result<Readable> Judge::readable_under(const Deal& deal, const folders::Folder& folder,
                                       std::span<const std::uint32_t> milestones, Seconds updates_end_s) {
  if (milestones.empty()) return Readable();
  CIRCULA_TRY(check_recorded_revisions(deal, folder.chain));
  CIRCULA_TRY(const bool is_subscription, site_.subscriptions.includes(uplink_.client, deal, folder));
  const Readable readable = readable_revisions(deal, folder.chain, milestones, is_subscription);
  const std::uint32_t last = last_renewed_revision(deal, folder.chain, updates_end_s);
  return readable.newest != 0 && last > readable.newest ? Readable{readable.first, last} : readable;
}

Result<void> Judge::offer_folder(api::Entitlement entitlement, Decision& decision) {
  const Deal& deal = *decision.deal;
  folders::FolderStore& store = site_.folders.of(deal.provider);
  const bool is_contract = deal.milestone(1) != nullptr;
  const auto version = static_cast<std::uint32_t>(entitlement.title_version());
  CIRCULA_TRY(auto folder, is_contract ? folder_of_contract(store, deal, decision.title)
                                       : store.folder({decision.title, version}));
  Readable readable{folder->chain.first(), folder->chain.newest()};
  if (is_contract) {
    const Permission& files = *decision.files;
    CIRCULA_TRY(readable,
                readable_under(deal, *folder, files.milestones, files.renewal ? 0 : files.updates_end_s));
    if (files.renewal && folder->id.version != 0) {
      CIRCULA_TRY(const Readable renewed,
                  readable_under(*decision.renewal, *folder, files.renewal->milestones, files.updates_end_s));
      if (renewed.newest > readable.newest)
        readable = {readable.newest != 0 ? readable.first : renewed.first, renewed.newest};
    }
  }
  if (readable.newest != 0) decision.folder = {&store, std::move(folder), std::move(readable)};
  return {};
}

// A contract receives what the ledger says was delivered; other deals, the newest file of the current version.
Result<void> Judge::offer_files(api::Entitlement entitlement, Decision& decision) {
  const Deal& deal = *decision.deal;
  CIRCULA_TRY(offer_folder(entitlement, decision));
  if (deal.provider != site_.oid()) return {};
  CIRCULA_TRY(const auto* for_title, published_for(decision.title));
  if (deal.milestone(1) == nullptr) {
    const auto newest = newest_matching(
        *for_title, [&](const Publication& one) { return one.version == entitlement.title_version(); });
    if (newest && !decision.folder) decision.offered.push_back({0, newest});
    return {};
  }
  CIRCULA_TRY(const auto* for_contract, published_for(deal.id));
  for (const std::uint32_t n : decision.files->milestones) {
    const auto* file = deal.delivered_file(n);
    if (file == nullptr ||
        (decision.folder && delivered_revision(deal, decision.folder->folder->chain, n) != 0))
      continue;
    const auto is_delivered = [&](const Publication& one) {
      return one.digest.text() == file->content().digest();
    };
    const auto own = newest_matching(*for_contract, is_delivered);
    const auto of_version = [&](const Publication& one) {
      return one.version == deal.title_version && is_delivered(one);
    };
    const auto served = own ? own : newest_matching(*for_title, of_version);
    const bool is_listed =
        std::ranges::any_of(*for_contract, is_delivered) || std::ranges::any_of(*for_title, of_version);
    decision.offered.push_back({n, served, is_listed && !served});
  }
  return {};
}

Result<std::vector<DecisionPtr>> Judge::decide(std::span<const Question> questions,
                                               std::uint64_t prove_until_ms) {
  std::vector<std::string> subjects;
  std::vector<crypto::PublicKey> keys;
  for (const Question& question : questions) {
    subjects.push_back(question.claimant.subject);
    keys.push_back(question.claimant.key);
  }
  const std::uint64_t asked_ms = node::mono_ms();
  CIRCULA_TRY(const auto answer, api::as<api::Entitlements>(
                                     ask_entitlements(uplink_.client, subjects, keys, Freshness::kLatest)));
  published_.clear();
  std::vector<DecisionPtr> decisions;
  for (std::size_t at = 0; at < questions.size(); ++at) {
    const auto entitlement = answer.entitlements()[at];
    const auto key = answer.keys()[at];
    Decision decision;
    decision.asked_ms = asked_ms;
    decision.time_s = std::min(static_cast<Seconds>(answer.time_ms() / 1000), ledger::kTimeMax);
    decision.is_scripted = answer.clock() == "scripted" && site_.home.settings.clock == "scripted";
    decision.title = entitlement.title();
    const bool may_prove = node::mono_ms() < prove_until_ms;
    decision.key = identify(questions[at], entitlement, key, may_prove, decision);
    const auto title = ledger::parse_object_name(decision.title);
    if (decision.key && (!title || title->id != decision.deal->title)) decision.key = unproven_entitlement();
    if (decision.key) {
      const Seconds key_end_s = key.end_s();
      prove_renewal(questions[at], entitlement, may_prove, decision);
      decision.files = proven_permission(
          decision, entitlement.files(), [](const Deal& deal) { return deal.allows_files(); }, key_end_s);
      decision.api = proven_permission(
          decision, entitlement.api(), [](const Deal& deal) { return deal.allows_api; }, key_end_s);
      if (decision.api && decision.deal->provider != site_.oid()) decision.api = foreign_token();
    } else {
      decision.files = decision.api = decision.key.error();
    }
    if (decision.files) {
      const auto offered = offer_files(entitlement, decision);
      site_.problems.report(decision.deal->id, ProblemKind::kDamagedStore, decision.title, offered);
      if (!offered) decision.files = damaged_store();
    }
    decisions.push_back(std::make_shared<const Decision>(std::move(decision)));
  }
  return decisions;
}

}  // namespace circula::cli::connector
