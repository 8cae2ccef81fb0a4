// G2: frozen money and titles do not move, and no version, twin or wrapper replaces a frozen title.
#include <fmt/core.h>

#include <algorithm>

#include "ledger/assets/certificate.pb.h"
#include "ledger/assets/reg_order.h"
#include "ledger/assets/rights.h"
#include "ledger/audit/guarantee_checks.h"
#include "ledger/members/identity.h"
#include "ledger/money/account.h"
#include "ledger/trade/contract.h"
#include "ledger/trade/contract_exchange.h"
#include "ledger/trade/settlement.h"

namespace circula::ledger {
namespace {

std::string frozen_target(const proto::RegFreeze& freeze) {
  if (freeze.has_organisation()) return freeze.organisation();
  if (freeze.has_account()) return freeze.account().oid();
  return id_in_field(freeze.has_subject() ? freeze.subject() : freeze.data());
}

// False also if the issuer changed later in the block, because its scope at the entry is then unknown.
bool is_national_order(const AuditedEntry& entry, const SubjectKey& key) {
  const auto read = [&](const SubjectKey& name, auto& fields) {
    const auto subject = entry.state->subject(name);
    return subject && *subject && (*subject)->newest_entry < entry.index &&
           fields.ParseFromString((*subject)->fields);
  };
  proto::RegOrderState order;
  proto::OrgState issuer;
  return read(key, order) && read(org_key(order.regulator()), issuer) &&
         has_kind(issuer, proto::ORG_KIND_REGULATOR) && issuer.status() != proto::ORG_STATUS_EXITED &&
         issuer.profile().region().empty() && issuer.profile().industry().empty();
}

}  // namespace

void FreezesCheck::check(const CheckedEntry& entry, const GuaranteeFacts& facts, const ViolationSink& sink) {
  // First, because the entry that lifts an order also releases its money.
  entry.each<proto::RegOrderState>(kEffectRegOrder, [&](const auto& key, const auto& order) {
    const std::string target = frozen_target(order.freeze());
    if (order.lifted_at_s() == 0) {
      orders_[target][key] = {order.freeze(), entry.is_legacy()};
      return;
    }
    orders_[target].erase(key);
    if (orders_[target].empty()) orders_.erase(target);
  });
  entry.each<proto::CertificateIssued>(effect_number::kCertificateIssued,
                                       [&](const auto&, const auto& issued) {
                                         const std::string id = id_in_field(issued.asset());
                                         if (!facts.inputs({id, 0}).empty())
                                           derived_[facts.title(id).digest][id] = entry.is_legacy();
                                       });
  if (orders_.empty()) return;
  if (!changes_subject(entry.audited(), "seizure/")) check_money(entry, sink);  // I30 checks its postings
  check_titles(entry, facts, sink);
}

void FreezesCheck::check_money(const CheckedEntry& entry, const ViolationSink& sink) const {
  const auto spent = [&](const std::string& oid, const std::string& venue) {
    if (const SubjectKey order = order_on_money(oid, venue); !order.empty())
      sink.add("money_moved", fmt::format("money of {} was spent while frozen by {}", oid, order));
  };
  entry.each<proto::Posted>(kEffectPosted, [&](const auto& key, const auto& posted) {
    const AuditedAccount account(key);
    if (account.kind != "avail" && account.kind != "susp" && account.kind != "fund") return;
    if (std::ranges::any_of(posted.lines(), [](const auto& line) { return line.amount_minor() < 0; }))
      spent(account.oid, account.venue);
  });
  entry.each<proto::EventSettled>(kEffectEventSettled, [&](const auto&, const auto& sale) {
    if (!sale.exchange().empty()) spent(sale.buyer(), sale.exchange() + "/" + sale.currency());
  });
}

void FreezesCheck::check_titles(const CheckedEntry& entry, const GuaranteeFacts& facts,
                                const ViolationSink& sink) const {
  const auto newest = [&](const std::string& id) {
    return GuaranteeFacts::Version{id, facts.title(id).newest};
  };
  const auto changed = [&](std::string_view cause, const SubjectKey& key,
                           const GuaranteeFacts::Version& version, bool inherited = false) {
    if (const SubjectKey order = order_on(version, facts); !order.empty())
      sink.add(cause, fmt::format("{} changed while frozen by {}", key, order), inherited);
  };
  const auto moved = [&](const SubjectKey& key, const std::string& id) {
    GuaranteeFacts::Version version = newest(id);
    while (version.second > 1 && order_on(version, facts).empty()) --version.second;
    changed("title_moved", key, version);
  };
  for (const SubjectKey& key :
       entry.subjects({kEffectRightTransferred, kEffectRightSurrendered, kEffectRightEnforced}))
    moved(key, id_in_key(key));
  entry.each<proto::GrantState>(effect_number::kGrant, [&](const auto&, const auto& grant) {
    const std::string id = id_in_field(grant.subject());
    if (grant.ended_at_s() == 0) moved(facts.title(id).key, id);
  });
  entry.each<proto::CertificateIssued>(effect_number::kCertificateIssued,
                                       [&](const auto&, const auto& issued) {
                                         const std::string id = id_in_field(issued.asset());
                                         moved(facts.title(id).key, id);
                                         check_twins(id, facts, sink);
                                       });
  for (const SubjectKey& key :
       entry.subjects({kEffectContractSigned, kEffectContractReported, kEffectMilestoneSettled,
                       effect_number::kDeliveryStarted, effect_number::kDeliveryCompleted})) {
    const GuaranteeFacts::Deal& deal = facts.deal(id_in_key(key));
    // A report under older rules did not pin its version.
    changed("sold", key, deal.sold, deal.legacy && order_on(newest(deal.sold.first), facts).empty());
  }
  for (const SubjectKey& key : entry.subjects({effect_number::kProductRetired}))
    changed("product_changed", key, newest(id_in_key(key)));
  for (const GuaranteeFacts::Version& made : facts.created()) {
    const SubjectKey& key = facts.title(made.first).key;
    if (made.second > 1) changed("product_changed", key, {made.first, made.second - 1});
    for (const GuaranteeFacts::Version& input : facts.inputs(made)) {
      if (const SubjectKey order = order_on(input, facts); !order.empty())
        sink.add("wrapper", fmt::format("{} was derived from {}, which is frozen by {}", key,
                                        facts.title(input.first).key, order));
    }
  }
}

void FreezesCheck::check_twins(const std::string& id, const GuaranteeFacts& facts,
                               const ViolationSink& sink) const {
  const auto report = [&](const std::string& frozen, const SubjectKey& order, bool inherited) {
    sink.add("twin",
             fmt::format("{} was certified for the same data as {}, which is frozen by {}",
                         facts.title(id).key, facts.title(frozen).key, order),
             inherited);
  };
  for (const auto& [other, is_legacy] : derived_.value_or_empty(facts.title(id).digest)) {
    if (other == id || orders_.contains(other)) continue;
    if (const SubjectKey order = order_on({other, 0}, facts); !order.empty()) report(other, order, is_legacy);
  }
  for (const auto& [target, orders] : orders_) {
    if (!facts.are_twins(id, target)) continue;
    // A local freeze of an application does not bind other applicants everywhere.
    const auto is_national = [&](const auto& order) {
      return is_national_order(sink.entry.audited(), order.first);
    };
    if (!facts.title(target).certified && facts.title(target).maker != facts.title(id).maker &&
        std::ranges::none_of(orders, is_national))
      continue;
    // Older rules did not list a frozen application under its digest.
    const bool inherited = !facts.title(target).certified &&
                           std::ranges::all_of(orders, [](const auto& order) { return order.second.legacy; });
    report(target, orders.begin()->first, inherited);
  }
}

SubjectKey FreezesCheck::order_on_money(const std::string& oid, const std::string& venue) const {
  for (const auto& [key, order] : value_or_empty(orders_, oid)) {
    const proto::FrozenAccountRef& account = order.freeze.account();
    if (order.freeze.has_organisation() || venue == account.exchange() + "/" + account.currency()) return key;
  }
  return {};
}

SubjectKey FreezesCheck::order_on(const GuaranteeFacts::Version& version, const GuaranteeFacts& facts) const {
  std::set<GuaranteeFacts::Version> seen;
  for (std::vector<GuaranteeFacts::Version> pending{version}; !pending.empty();) {
    const GuaranteeFacts::Version next = std::move(pending.back());
    pending.pop_back();
    if (!seen.insert(next).second) continue;
    const GuaranteeFacts::Title& title = facts.title(next.first);
    for (const std::string& target : {next.first, title.digest, title.group}) {
      for (const auto& [key, order] : value_or_empty(orders_, target)) {
        if (next == version || order.freeze.with_products()) return key;
      }
    }
    pending.insert(pending.end(), facts.inputs(next).begin(), facts.inputs(next).end());
  }
  return {};
}

}  // namespace circula::ledger
